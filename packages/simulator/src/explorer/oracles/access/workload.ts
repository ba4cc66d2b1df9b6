/**
 * Checks that `GET /grevy/workload` counts exactly the user tasks that a task search by the same caller finds. Whether that
 * search finds the right tasks is checked elsewhere.
 */
import type { Exchange } from '../../oracle.js';
import type { Product } from '../../product.js';
import { itemIn, itemsIn } from '../searches/item.js';
import { LARGEST_PAGE } from '../searches/search-check.js';
import { expectWorkload } from '../searches/workload.js';

export const WORKLOAD = 'GET /grevy/workload';

export async function checkWorkload(product: Product, { caller, response }: Exchange): Promise<void> {
  const body = { page: { limit: LARGEST_PAGE } };
  const found = await product.call(caller, { api: 'rest', operation: 'POST /user-tasks/search', body });
  const tasks = itemsIn(itemIn(found.body)['items']);
  if (tasks.length < LARGEST_PAGE)
    expectWorkload({ operation: WORKLOAD }, itemIn(response.body), tasks, product.nowMs);
}
