/** Applies RESOURCE_DELETION DELETED (spec 14 §5). The deleted definitions are removed by their own events. */
import { type Key, NO_KEY, partitionOfKey } from '@grevy/protocol';
import { MAX_CHECKED_DELETED_RESOURCES } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import type { Applier } from './applier.js';

/**
 * Remembers that a resource was deleted, so that this partition recognizes a duplicate of the distributed command. This is
 * skipped on the partition that distributes the deletion.
 */
export const resourceDeleted: Applier<'RESOURCE_DELETION'> = (
  state,
  key,
  { resourceKey, oldestPendingKey },
) => {
  if (partitionOfKey(key) === state.partitionId) return;
  if (oldestPendingKey !== NO_KEY) forgetSettled(state, key, oldestPendingKey);
  state.deletedResources.put(resourceKey, {
    resourceKey,
    distributionKey: oldestPendingKey === NO_KEY ? NO_KEY : key,
  });
};

/**
 * Resource deletions are remembered so that a duplicate command can be recognized. This function forgets the deletions that all
 * partitions have acknowledged. They are never sent again, and any duplicate that was sent earlier has arrived before the current
 * deletion (ADR 106).
 */
function forgetSettled({ deletedResources }: EngineState, key: Key, oldestPendingKey: Key): void {
  const rows = [];
  for (const [, row] of deletedResources.entries())
    if (rows.push(row) === MAX_CHECKED_DELETED_RESOURCES) break;
  for (const { resourceKey, distributionKey } of rows) {
    // A stored deletion is dropped once its distribution key is below that of every pending distribution. A deletion from before
    // feature level 6 has no such key, so it gets the key of the current deletion. That key is at least as high as the real one,
    // so the deletion is never dropped too early.
    if (distributionKey === NO_KEY) deletedResources.put(resourceKey, { resourceKey, distributionKey: key });
    else if (distributionKey < oldestPendingKey) deletedResources.delete(resourceKey);
  }
}
