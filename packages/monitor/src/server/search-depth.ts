/** Searches that read the newest rows first, and older ones in further steps. */
import { SEARCH_DEPTH_FACTOR } from '@grevy/api/search';
import { useState } from 'preact/hooks';
import { post } from './request.js';

/**
 * Tracks how many of the newest rows a search covers. `deepen` extends the search to older rows.
 * @param search identifies the search; when it changes, the depth is reset to `firstDepth`
 */
export function useSearchDepth(search: string | undefined, firstDepth: number) {
  const [reached, setReached] = useState({ search, depth: firstDepth });
  const depth = reached.search === search ? reached.depth : firstDepth;
  return { depth, deepen: () => setReached({ search, depth: depth * SEARCH_DEPTH_FACTOR }) };
}

/** Sends a search request that covers only the newest `depth` rows, or all rows if `depth` is undefined. */
export function searchToDepth<Result>(
  path: string,
  depth: number | undefined,
  body: unknown,
  signal?: AbortSignal,
): Promise<Result> {
  return post(depth === undefined ? path : `${path}?searchDepth=${depth}`, body, signal);
}
