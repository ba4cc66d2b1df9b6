/** A page of what a search has found. */
import { listOf, namedObject, object } from './composites.js';
import type { Result } from './result.js';
import { flag, int64, text } from './scalars.js';
import { nullable, optional, type Schema } from './schema.js';

export const searchQueryPageResponse = namedObject('SearchQueryPageResponse', {
  totalItems: int64,
  hasMoreTotalItems: flag,
  startCursor: nullable(text),
  endCursor: nullable(text),
});

/** The response to a search. */
export interface SearchPage<Item> extends Items<Item> {
  readonly page: Result<typeof searchQueryPageResponse>;
  /** The time after which all matches are included. It is present only if the request's `searchDepth` has left out older rows. */
  readonly searchedSince?: string;
}

/** A response that is a list without pages. */
export interface Items<Item> {
  readonly items: readonly Item[];
}

export function pageOf(item: Schema<unknown>): Schema<unknown> {
  return object({ items: listOf(item), page: searchQueryPageResponse });
}

/** The response to a search that takes a `searchDepth`. */
export function recentPageOf(item: Schema<unknown>): Schema<unknown> {
  return object({ items: listOf(item), page: searchQueryPageResponse, searchedSince: optional(text) });
}
