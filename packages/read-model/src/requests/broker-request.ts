/**
 * The format of a request to another broker's read model. `tenantIds` must stay where the previous release expects it, or its
 * brokers would return the data of all tenants. If the caller's permissions restrict a request, it is wrapped in a request of the kind
 * `narrowed`. Masking rules are not sent, because the gateway masks the merged result.
 */
import { type Access, isPermitted, type Permission, withoutMasks } from '@grevy/protocol';
import type { WithTenantIds } from '../public-read-model.js';
import type { Queries } from '../queries/queries.js';
import type { EntityKind, Query } from '../query.js';
import type { PositionRequest, Request } from './request.js';
import { ENTITIES } from '../entities/entities.js';

const READ_PERMISSIONS: readonly Permission[] = [
  ...Object.values(ENTITIES).map(({ permission }) => permission.name),
  'MESSAGE.READ',
  'SYSTEM.READ_USAGE_METRIC',
];

export type DataRequest = Extract<Request, { readonly access: Access }>;

export interface NarrowedResponse {
  readonly result?: unknown;
}

/**
 * The fields of a request together with the caller's tenants and identity. The identity (`sender`) is used only to schedule
 * queries fairly between callers.
 */
export type WithCaller<Fields> = WithTenantIds<Fields> & Partial<Pick<Access, 'sender'>>;

export type BrokerReadModelRequest =
  | { readonly kind: 'search'; readonly entity: EntityKind; readonly query: WithCaller<Query> }
  | WithCaller<{ readonly kind: 'find'; readonly entity: EntityKind; readonly key: string }>
  | { readonly kind: 'ask'; readonly name: keyof Queries; readonly question: WithCaller<object> }
  | { readonly kind: 'narrowed'; readonly request: DataRequest }
  | Exclude<Request, { readonly kind: 'search' | 'find' | 'ask' }>
  | PositionRequest;

export function toBrokerRequest(request: Request | PositionRequest): BrokerReadModelRequest {
  if ('access' in request && !readsEverything(request.access)) {
    return { kind: 'narrowed', request: { ...request, access: withoutMasks(request.access) } };
  }
  switch (request.kind) {
    case 'search':
      return { kind: 'search', entity: request.entity, query: withCaller(request.query, request.access) };
    case 'find':
      return withCaller({ kind: 'find', entity: request.entity, key: request.key } as const, request.access);
    case 'ask':
      return { kind: 'ask', name: request.name, question: withCaller(request.query, request.access) };
    default:
      return request;
  }
}

export function resultOfBrokerResponse(request: BrokerReadModelRequest, response: unknown): unknown {
  return request.kind === 'narrowed' ? (response as NarrowedResponse).result : response;
}

function readsEverything({ permissions }: Access): boolean {
  return permissions.kind === 'all' || READ_PERMISSIONS.every((each) => isPermitted(permissions, each));
}

function withCaller<Fields extends object>(fields: Fields, { tenants, sender }: Access): WithCaller<Fields> {
  return { ...fields, sender, tenantIds: tenants.kind === 'all' ? undefined : tenants.tenantIds };
}
