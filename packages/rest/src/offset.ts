/** Reads the paging of statistics requests, which support only an offset and no cursors. */
import type { PageRequest } from '@grevy/read-model';
import { badRequest } from './problem.js';

/**
 * Returns the offset and limit of a page request.
 * @throws Problem if the request uses a cursor
 */
export function offsetOf(page: PageRequest): { readonly from: number; readonly limit: number } {
  if (page.kind !== 'offset')
    throw badRequest(`Request property [page.${page.kind}] cannot be used here, only from and limit.`);
  const { from, limit } = page;
  return { from, limit };
}
