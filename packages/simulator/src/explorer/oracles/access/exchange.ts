/** Helpers for reading the requests and responses of both the REST and the gRPC API. */
import type { Json, Request, Response } from '../../product.js';

export type JsonObject = Readonly<Record<string, Json | undefined>>;

/** Matches keys. No other number in a request or a response has as many digits. */
const KEYS = /(?<![\d.])\d{16,19}(?!\d)/g;

/** Matches the keys of audit entries. They are derived from log positions, and so may collide with the key of any entity. */
const AUDIT_LOG_KEYS = /"auditLogKey":"\d+"/g;

const BUSINESS_DATA =
  /^(variables|values|tags|businessId|waitingJobType|type|worker|isDenied|deniedReason)$|error|cause|failure/i;

export function isDenial({ status }: Response): boolean {
  return status === 403 || status === 'PERMISSION_DENIED';
}

/** Whether a change was accepted. A timeout counts, because a change that waits for a listener times out after it has begun. */
export function isAccepted({ isSuccess, status }: Response): boolean {
  return isSuccess || status === 504 || status === 'DEADLINE_EXCEEDED';
}

/**
 * Returns the entries for rejected requests in a response from the audit log or the command log. Such an entry contains the key
 * that the request named, but belongs to the caller's tenant.
 */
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

/**
 * Merges all fields of a request: path and query parameters, the body with its nested `request` and `migrationPlan`, and form
 * parts.
 */
export function fieldsOf(request: Request): JsonObject {
  const body = objectOf(request.body);
  const fields = { ...body, ...objectOf(body['request']), ...objectOf(body['migrationPlan']) };
  if (request.api === 'grpc') return fields;
  const parts = Object.fromEntries((request.parts ?? []).map(({ name, text }) => [name, text]));
  return { ...parts, ...fields, ...request.query, ...request.path };
}

/** Whether a filter uses business data, such as variables, tags, a business ID, a job type or an error. */
export function filtersByBusinessData({ filter }: JsonObject): boolean {
  return objectsIn(filter)
    .flatMap(Object.keys)
    .some((name) => BUSINESS_DATA.test(name));
}

/** Returns the keys that occur anywhere in the value, even inside strings. */
export function keysIn(value: Request | Json): readonly string[] {
  return [...new Set(JSON.stringify(value).replace(AUDIT_LOG_KEYS, '').match(KEYS))];
}

export function withKeysReplaced<Value extends Request | Json>(
  value: Value,
  replacements: ReadonlyMap<string, string>,
): Value {
  return JSON.parse(JSON.stringify(value).replace(KEYS, (key) => replacements.get(key) ?? key)) as Value;
}
