/**
 * Defines the operations of which the API consists. An operation describes a call completely, from its path to its response. The
 * router, the validation, the permission checks and the OpenAPI description are derived from it.
 */
import {
  type Fields,
  evaluatedDecisionKey,
  key,
  knownNames,
  Place,
  type ReadFields,
  type Schema,
  text,
} from '@grevy/api';
import { type Actor, type AuditReporter, leastRoleFor, type RequiredAccess, type Role } from '@grevy/gateway';
import { isPerResource, jsonString, type RequiredPermission } from '@grevy/protocol';
import {
  auditDocuments,
  auditIfRefused,
  auditSentEvent,
  changesDocuments,
  isRefusedChange,
} from './audit/audited-operations.js';
import { PARSED_ITEM_BYTES } from './limits.js';
import type { RestResponse, ResponseSpec } from './response.js';
import type { Call } from './call.js';
import type { BodyReader, RequestBody } from './http/request-body.js';
import { EMPTY_BODY, NO_BODY } from './http/request-body.js';
import { badRequest, problemOfValidationErrors } from './problem.js';
import { clientOptionsOf } from './client-options.js';
import { checkPermission, readOrRefuse } from './permissions.js';

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The parameters of a URL path, such as `key` in `/jobs/{key}`, as an object type. */
type PathParameters<P extends string> = P extends `${string}{${infer Name}}${infer Rest}`
  ? { readonly [N in Name]: string } & PathParameters<Rest>
  : unknown;

export interface OperationRequest<P extends string, Q extends Fields, B> {
  readonly path: PathParameters<P>;
  readonly query: ReadFields<Q>;
  readonly body: B;
}

/**
 * An operation that writes is rejected with `--read-only` and for pages of other origins. By default GET does not write, and
 * PUT, PATCH and DELETE do. POST also serves searches, so it has no default.
 */
type Effect =
  | { readonly method: Method; readonly writes: boolean }
  | { readonly method: Exclude<Method, 'POST'>; readonly writes?: never };

export interface Definition<P extends string, Q extends Fields, B> extends RequiredAccess {
  /** The path below `/v2`, with parameters in braces. */
  readonly path: P;
  readonly summary: string;
  /**
   * The required permission, from which the operation's role is derived. A plain permission is checked before `handle` is called.
   * A `perResource` permission is checked by the commands and queries of `handle`, or by its calls of `authorize`.
   */
  readonly permission: RequiredPermission;
  /**
   * Returns the ID of the resource on which the caller needs `permission`. Without this function, the caller needs the permission
   * on all resources of that type. It does not apply to a `perResource` permission.
   */
  readonly resourceId?: (request: OperationRequest<P, Q, B>) => string;
  readonly query?: Q;
  /** The optional request headers that `handle` reads from the call, with their descriptions. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: BodyReader<B>;
  readonly response: ResponseSpec;
  /**
   * Whether the response is JSON and depends only on the request and the caller's access, so that identical concurrent requests
   * can share it.
   */
  readonly isShared?: true;
  readonly handle: (request: OperationRequest<P, Q, B>, call: Call) => Promise<RestResponse> | RestResponse;
}

/** An unparsed request, with the values of its path parameters. */
export interface RawRequest {
  readonly pathValues: readonly string[];
  readonly query: URLSearchParams;
  readonly body: RequestBody;
}

export interface Operation {
  readonly method: Method;
  readonly path: string;
  readonly summary: string;
  readonly writes: boolean;
  readonly leastRole: Role;
  readonly permission: RequiredPermission;
  readonly pathParameters: Fields;
  readonly queryParameters: Fields;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: BodyReader<unknown>;
  readonly response: ResponseSpec;
  /** Whether identical concurrent requests of several callers may be answered with one shared response. */
  readonly isShared: boolean;
  /** Whether the audit log records rejections of this operation. */
  readonly isChange: boolean;
  /** Audits a request that is rejected before `serve` is called, which audits its own rejections. The promise never rejects. */
  auditRefusal(
    error: unknown,
    pathValues: readonly string[],
    actor: Actor,
    audit: AuditReporter,
  ): Promise<void>;
  /**
   * Validates and executes a request.
   * @throws Problem, GrpcError or QueryError
   */
  serve(request: RawRequest, call: Call): Promise<RestResponse>;
}

export function operation<P extends string, B = undefined, Q extends Fields = Readonly<Record<never, never>>>(
  definition: Effect & Definition<P, Q, B>,
): Operation {
  const { method, path, summary, writes = method !== 'GET', permission, resourceId, response } = definition;
  const required = { ...definition, writes };
  const queryParameters: Fields = definition.query ?? {};
  const body = definition.body ?? (method === 'GET' ? NO_BODY : EMPTY_BODY);
  const clientOptions = clientOptionsOf(method, path);
  const names = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name ?? '');
  const pathParameters = Object.fromEntries(names.map((name) => [name, pathParameter(name)]));
  const pathSchemas = Object.entries(pathParameters);
  const querySchemas = Object.entries(queryParameters);
  const handle: typeof definition.handle = (request, call) =>
    writes
      ? definition.handle(request, call)
      : readOrRefuse(permission, call, (reader) => definition.handle(request, reader));
  const leastRole = leastRoleFor(definition, writes);
  // Some operations store nothing but still need a write permission, such as creating a document link. They are audited like
  // changes, except for dry runs and document searches.
  const needsChangePermission = leastRole !== 'viewer' && method !== 'GET' && !isPerResource(permission);
  const route = {
    method,
    path,
    isChange: (writes || needsChangePermission) && !/(dry-run|documents\/search)$/.test(path),
  };

  const read = async (request: RawRequest, call: Call): Promise<OperationRequest<P, Q, B>> => {
    const place = new Place('', [], clientOptions);
    checkQueryNames(request.query, queryParameters, place);
    // The casts are safe, because the schemas above produce exactly these types.
    const parts: OperationRequest<P, Q, B> = {
      path: readTexts(pathSchemas, (_name, index) => request.pathValues[index], place) as PathParameters<P>,
      query: readTexts(querySchemas, (name) => request.query.get(name) ?? undefined, place) as ReadFields<Q>,
      body: (await body.read(request.body, place)) as B,
    };
    if (place.validationErrors.length > 0) throw problemOfValidationErrors(place.validationErrors);
    if (place.itemCount > 0) call.holdMemory(place.itemCount * PARSED_ITEM_BYTES);
    return parts;
  };
  const pathOf = (pathValues: readonly string[]) =>
    Object.fromEntries(names.map((name, index) => [name, pathValues[index] ?? '']));

  return {
    ...route,
    summary,
    writes,
    leastRole,
    permission,
    pathParameters,
    queryParameters,
    headers: definition.headers ?? {},
    body,
    response,
    isShared: definition.isShared === true,
    auditRefusal: (error, pathValues, actor, audit) =>
      auditIfRefused(route, { path: pathOf(pathValues) }, error, actor, audit),
    async serve(request, call) {
      const { audit } = call.services.gateway;
      let reading: Promise<OperationRequest<P, Q, B>> | undefined;
      try {
        if (resourceId === undefined) checkPermission(required, call);
        const parts = await (reading = read(request, call));
        if (resourceId !== undefined) checkPermission(required, call, resourceId(parts));
        // A request that writes runs to its end even if the client disconnects. A request that only reads is cancelled.
        const served = writes ? call.until(undefined) : call.untilGone();
        if (definition.isShared === true)
          return await served.shared([method, path, parts], async (shared) => handle(parts, shared));
        const result = await handle(parts, served);
        if (changesDocuments(route))
          await auditDocuments(route, { ...parts, path: pathOf(request.pathValues) }, result, call, audit);
        if (call.isFromPage)
          await auditSentEvent(route, { ...parts, path: pathOf(request.pathValues) }, call, audit);
        return result;
      } catch (error) {
        if (!isRefusedChange(route, error)) throw error;
        // Read the JSON body of the refused request, because the audit entry needs the ID of the entity that it tried to create.
        // Other bodies, such as file uploads, are not read.
        if (body.contentType === 'application/json') reading ??= read(request, call);
        const parts = await reading?.catch(() => undefined);
        await auditIfRefused(route, { ...parts, path: pathOf(request.pathValues) }, error, call, audit);
        throw error;
      }
    },
  };
}

function pathParameter(name: string): Schema<string> {
  if (name === 'decisionEvaluationInstanceKey') return evaluatedDecisionKey;
  return name.endsWith('Key') ? key : text;
}

/** Rejects unknown query parameters, except `_`, which libraries add to bypass caches. */
function checkQueryNames(query: URLSearchParams, fields: Fields, place: Place): void {
  if (query.size === 0) return;
  const unknown = [...query].find(
    ([name, value]) => value !== '' && name !== '_' && !Object.hasOwn(fields, name),
  );
  if (unknown !== undefined) {
    place.invalid(`Query parameter [${unknown[0]}] is unknown; known are: ${knownNames(fields)}`);
  }
}

function readTexts(
  schemas: readonly (readonly [name: string, schema: Schema<unknown>])[],
  valueOf: (name: string, index: number) => string | undefined,
  place: Place,
): object {
  const values: Record<string, unknown> = {};
  schemas.forEach(([name, schema], index) => {
    const value = valueOf(name, index);
    if (value !== undefined) values[name] = schema.read(jsonString(value), place.property(name));
    else if (schema.whenAbsent !== undefined) values[name] = schema.whenAbsent.value;
    else throw badRequest(`Required parameter '${name}' is not present.`);
  });
  return values;
}
