/**
 * A snapshot names the items that a count has found, so that a later batch operation changes no others (ADR 124). The client
 * keeps it, because a gateway has no state. It lists the differences between the sorted keys, which take a few bytes each.
 */
import type { BatchOperationItem } from '@grevy/protocol';
import { MAX_SNAPSHOT_ITEMS } from './limits.js';
import { invalidArgument } from './problem.js';

type Pages = AsyncIterable<readonly BatchOperationItem[], void, undefined>;

const VERSION = 'v1';
const RADIX = 36;

export async function snapshotOf(pages: Pages): Promise<{ count: number; snapshot: string }> {
  const keys: number[] = [];
  for await (const items of pages) {
    keys.push(...items.map(({ itemKey }) => itemKey));
    if (keys.length > MAX_SNAPSHOT_ITEMS)
      throw invalidArgument(`More than ${MAX_SNAPSHOT_ITEMS} items are selected. Narrow the filter.`);
  }
  const steps = keys
    .sort((a, b) => a - b)
    .map((key, index) => (key - (keys[index - 1] ?? 0)).toString(RADIX));
  return { count: keys.length, snapshot: [VERSION, ...steps].join('.') };
}

/** Leaves out the items that the snapshot lacks. Without a snapshot, all items pass. */
export async function* withinSnapshot(pages: Pages, snapshot: string | undefined): Pages {
  if (snapshot === undefined) return yield* pages;
  const [version, ...steps] = snapshot.split('.', MAX_SNAPSHOT_ITEMS + 2);
  if (
    version !== VERSION ||
    steps.length > MAX_SNAPSHOT_ITEMS ||
    steps.some((step) => !/^[0-9a-z]{1,11}$/.test(step))
  )
    throw invalidArgument('The snapshot is not valid. Send that of a count, or leave it out.');
  let key = 0;
  const keys = new Set(steps.map((step) => (key += parseInt(step, RADIX))));
  for await (const items of pages) yield items.filter(({ itemKey }) => keys.has(itemKey));
}
