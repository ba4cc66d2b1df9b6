/** Validates the page size of a search. */
import { MAX_PAGE_SIZE } from '../limits.js';
import { QueryError } from '../query.js';

/**
 * Checks the size of a page.
 * @throws {QueryError} if the limit is not allowed
 */
export function refuseLimit(limit: number): void {
  if (limit >= 1 && limit <= MAX_PAGE_SIZE) return;
  throw new QueryError(`The limit of a page is from 1 to ${MAX_PAGE_SIZE}, but was ${limit}.`);
}
