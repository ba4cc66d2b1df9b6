/** Divides the read model of a single broker by partition. The work takes minutes, so it runs on a thread of its own. */
import { statSync } from 'node:fs';
import { rename } from '@grevy/runtime/rename';
import { MAX_FREE_PAGE_SHARE } from '../limits.js';
import { removeDatabase } from '../storage/damage.js';
import type { RequireSpace } from '../storage/free-space.js';
import type { ThreadRequest } from '../thread/messages.js';
import { QueryThread } from '../thread/query-thread.js';

/** Copies one partition into a new file. The source must not be open elsewhere, and the target must not exist. */
export async function copyPartition(
  file: string,
  partitionId: number,
  target: string,
  requireSpace: RequireSpace,
): Promise<void> {
  await requireSpace(statSync(file).size, 'a copy of the history');
  await onThread(file, { kind: 'compact', target });
  await reduceToPartition(target, partitionId, requireSpace);
}

/** Removes all other partitions from a copy that is not open elsewhere. The file is compacted if that leaves many pages free. */
export async function reduceToPartition(
  file: string,
  partitionId: number,
  requireSpace: RequireSpace,
): Promise<void> {
  const usedBytes = await onThread<number>(file, { kind: 'keep-partition', partitionId });
  if (usedBytes >= (1 - MAX_FREE_PAGE_SHARE) * statSync(file).size) return;
  await requireSpace(usedBytes, `the history of partition ${partitionId}`);
  const target = `${file}.compacting`;
  await onThread(file, { kind: 'compact', target });
  removeDatabase(file);
  await rename(target, file);
}

/** Runs a request on a new thread, which is then closed to release the file. */
function onThread<Result>(file: string, request: ThreadRequest): Promise<Result> {
  const thread = new QueryThread();
  return thread.ask<Result>(file, request).finally(() => thread.close());
}
