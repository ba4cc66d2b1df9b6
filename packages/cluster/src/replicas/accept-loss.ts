/** What the brokers of a partition share when somebody has decided that it goes on with what is left of its log. */
import { rm } from 'node:fs/promises';
import type { PositionStore } from '@grevy/broker';
import { ClusterError } from '../cluster-error.js';
import type { Cluster } from '../open-cluster.js';
import { CheckpointFiles } from './checkpoint-files.js';
import { sharedPositions } from './shared-positions.js';

/**
 * Makes sure that snapshot and log give a state, and lets exporters that were further go on at the end of the log. No broker
 * may run.
 * @param scratch a directory that may be used, and is removed
 * @returns the position at which the log ends
 * @throws {ClusterError} LOST_LOG when the log is gone, or ends before the snapshot; nothing was changed then
 */
export async function acceptEndOfLog(
  cluster: Cluster,
  partitionId: number,
  scratch: string,
): Promise<number> {
  const log = await cluster.log(partitionId, 'existing');
  const { position } = await log.find(Number.MAX_SAFE_INTEGER).finally(() => log.close());
  const needed = await positionOfSnapshot(cluster, partitionId, scratch);
  if (needed > position) {
    throw new ClusterError(
      'LOST_LOG',
      `The log of partition ${partitionId} ends at position ${position}, before its snapshot at ${needed}: no state can be ` +
        'rebuilt. Nothing was changed. Restore a backup.',
    );
  }
  await rewind(sharedPositions(await cluster.metadata(partitionId), partitionId), position);
  return position;
}

/** The state in it may be further than its cursor. */
async function positionOfSnapshot(cluster: Cluster, partitionId: number, scratch: string): Promise<number> {
  const snapshot = await (await cluster.snapshots(partitionId)).newest();
  if (snapshot === undefined) return 0;
  const disk = new CheckpointFiles(scratch);
  try {
    await disk.replace(snapshot.read());
    return disk.checkpoints.position;
  } finally {
    await disk.close();
    await rm(scratch, { recursive: true, force: true });
  }
}

/** New records get the positions of those that are lost. */
async function rewind(store: PositionStore, end: number): Promise<void> {
  const positions = [...(await store.load())].map(([id, stored]) => {
    const { position, deliveredPosition } = stored;
    const delivered =
      deliveredPosition === undefined ? {} : { deliveredPosition: Math.min(deliveredPosition, end) };
    return [id, { ...stored, ...delivered, position: Math.min(position, end) }] as const;
  });
  await store.save(new Map(positions));
}
