/** Sends a query about a long list page by page, so that no single query or message between brokers grows with the list. */
import { FULL_ACCESS } from '@grevy/protocol';
import { SELECTED_ITEMS_PER_PAGE } from '../limits.js';
import type { ReadModel } from '../read-model.js';

export async function inPages<Item, Row>(
  items: readonly Item[],
  ask: (page: readonly Item[]) => Promise<readonly Row[]>,
): Promise<Row[]> {
  const results = [];
  for (let first = 0; first < items.length; first += SELECTED_ITEMS_PER_PAGE)
    results.push(await ask(items.slice(first, first + SELECTED_ITEMS_PER_PAGE)));
  return results.flat();
}

/** Returns those of the given process instances that are running or whose history is kept. */
export async function existingInstances(
  readModel: ReadModel,
  all: readonly number[],
): Promise<ReadonlySet<number>> {
  return new Set(await inPages(all, (keys) => readModel.ask('existing-instances', { keys }, FULL_ACCESS)));
}
