/** Reads all rows of a search, page by page. */
import type { SearchPage } from '@grevy/api';
import { MAX_LISTED_ROWS } from '../limits.js';
import type { RestClient } from './rest-client.js';

export async function* searchRows<Row>(
  rest: RestClient,
  path: string,
  request: object = {},
  limit = MAX_LISTED_ROWS,
): AsyncGenerator<Row> {
  let after: string | null | undefined;
  do {
    const { items, page } = await rest.send<SearchPage<Row>>('POST', path, {
      ...request,
      page: { limit, after },
    });
    yield* items;
    after = items.length < limit ? null : page.endCursor;
  } while (after !== null);
}
