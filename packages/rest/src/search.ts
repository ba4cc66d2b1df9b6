/** Builds the search operations, which differ only in their entity, filter and sort order. */
import {
  type Filter,
  integer,
  optional,
  pageOf,
  RESOURCES,
  type RowOf,
  type SearchPage,
  type SearchRequest,
} from '@grevy/api';
import { type EntityKind, type Page, permissionToRead, type Query } from '@grevy/read-model';
import { perResource } from '@grevy/protocol';
import { ok } from './response.js';
import type { Call } from './call.js';
import { optionalJsonBody } from './http/request-body.js';
import { entity } from './entity.js';
import { type Operation, operation } from './operation.js';
import { badRequest } from './problem.js';

/**
 * Builds the operation that searches entities of one kind.
 * @param narrow adds further conditions to the request's filter
 */
export function search(
  kind: EntityKind,
  summary: string,
  narrow?: (filter: Filter, call: Call) => Filter,
): Operation {
  return operation({
    method: 'POST',
    path: `/${kind}/search`,
    summary,
    writes: false,
    permission: perResource(permissionToRead(kind)),
    isShared: true,
    body: optionalJsonBody(RESOURCES[kind].searchRequest),
    response: ok(pageOf(RESOURCES[kind].searchResult)),
    handle: ({ body }, call) =>
      found(kind, narrow ? { ...body, filter: narrow(body.filter, call) } : body, call),
  });
}

export async function found<Kind extends EntityKind>(
  kind: Kind,
  request: SearchRequest & Pick<Query, 'searchDepth'>,
  call: Call,
): Promise<SearchPage<RowOf<Kind>>> {
  const readModel = await call.readModel();
  return searchResult(await readModel.search(kind, queryOf(request, call), call.access));
}

export function queryOf(request: SearchRequest, call: Call): Query {
  return call.isTotalOptional ? { ...request, isTotalOptional: true } : request;
}

/** Builds an operation that returns one entity by the key in its path. */
export function get(path: string, summary: string, kind: EntityKind): Operation {
  return operation({
    method: 'GET',
    path,
    summary,
    permission: perResource(permissionToRead(kind)),
    isShared: true,
    response: ok(RESOURCES[kind].getResult),
    handle: ({ path: parameters }, call) => entity(kind, Object.values(parameters as object).join(), call),
  });
}

export function searchResult<Item>({ items, unsearchedMs, ...page }: Page<Item>): SearchPage<Item> {
  if (unsearchedMs === undefined) return { items, page };
  return { items, page, searchedSince: new Date(unsearchedMs).toISOString() };
}

/** The query parameter that limits a search without an index to its newest rows. */
export const SEARCH_DEPTH = { searchDepth: optional(integer) };

/**
 * Returns the `searchDepth` of a request.
 * @throws Problem if it is less than 1
 */
export function searchDepthOf({ searchDepth }: Pick<Query, 'searchDepth'>): number | undefined {
  if (searchDepth === undefined || searchDepth >= 1) return searchDepth;
  throw badRequest(`searchDepth must be at least 1, but is ${searchDepth}.`);
}
