/** Reads requests and responses of either API. */
import type { Json, Request, Response } from '../../product.js';

export type JsonObject = Readonly<Record<string, Json | undefined>>;

/** No other number in a request or a response has as many digits as a key. */
const KEYS = /(?<![\d.])\d{16,19}(?!\d)/g;

/** The key of an audit entry is made of a position, so it may equal the key of any entity. */
const AUDIT_LOG_KEYS = /"auditLogKey":"\d+"/g;

const BUSINESS_DATA =
  /^(variables|values|tags|businessId|waitingJobType|type|worker|isDenied|deniedReason)$|error|cause|failure/i;

export function isDenial({ status }: Response): boolean {
  return status === 403 || status === 'PERMISSION_DENIED';
}

/** A change that waits for a listener times out, but has begun. */
export function isAccepted({ isSuccess, status }: Response): boolean {
  return isSuccess || status === 504 || status === 'DEADLINE_EXCEEDED';
}

/** The audit log and the command log repeat the key that a rejected request has named, in the tenant of its caller. */
export function rejectedAttemptsIn({ body }: Response): readonly JsonObject[] {
  return objectsIn(body).filter(({ result }) => result === 'FAIL' || result === 'REJECTED');
}

export function isUnauthenticated({ status }: Response): boolean {
  return status === 401 || status === 'UNAUTHENTICATED';
}

export function objectOf(json: Json | undefined): JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json) ? (json as JsonObject) : {};
}

export function listOf(json: Json | undefined): readonly Json[] {
  return Array.isArray(json) ? (json as readonly Json[]) : [];
}

export function textOf(json: Json | undefined): string {
  return typeof json === 'string' ? json : '';
}

/** The object itself and all objects within it. */
export function objectsIn(json: Json | undefined): readonly JsonObject[] {
  if (typeof json !== 'object' || json === null) return [];
  const inner = Object.values(json).flatMap(objectsIn);
  return Array.isArray(json) ? inner : [objectOf(json), ...inner];
}

/** The parameters of the path and the query, the fields of the body and of its wrappers, and the parts of a form. */
export function fieldsOf(request: Request): JsonObject {
  const body = objectOf(request.body);
  const fields = { ...body, ...objectOf(body['request']), ...objectOf(body['migrationPlan']) };
  if (request.api === 'grpc') return fields;
  const parts = Object.fromEntries((request.parts ?? []).map(({ name, text }) => [name, text]));
  return { ...parts, ...fields, ...request.query, ...request.path };
}

/** Variables, tags, a business ID, a job type or an error. */
export function filtersByBusinessData({ filter }: JsonObject): boolean {
  return objectsIn(filter)
    .flatMap(Object.keys)
    .some((name) => BUSINESS_DATA.test(name));
}

/** The keys anywhere in the value, also within texts. */
export function keysIn(value: Request | Json): readonly string[] {
  return [...new Set(JSON.stringify(value).replace(AUDIT_LOG_KEYS, '').match(KEYS))];
}

export function withKeysReplaced<Value extends Request | Json>(
  value: Value,
  replacements: ReadonlyMap<string, string>,
): Value {
  return JSON.parse(JSON.stringify(value).replace(KEYS, (key) => replacements.get(key) ?? key)) as Value;
}
