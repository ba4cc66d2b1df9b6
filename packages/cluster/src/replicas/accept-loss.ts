/** Lets a partition continue with the remainder of its log, after an operator has accepted the loss of records. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type PartitionEnd, type PositionStore, replayToEnd } from '@grevy/broker';
import { decodeRecords, isTrimmed, type PartitionLog, readLog } from '@grevy/log';
import { type Checkpoints, CheckpointStore } from '@grevy/store';
import { ClusterError } from '../cluster-error.js';
import { lostLog } from '../jetstream/lost-log.js';
import type { Cluster } from '../open-cluster.js';
import { CheckpointFiles } from './checkpoint-files.js';
import { hasOtherBatch, readHighWaterMark } from './high-water-mark.js';
import { sharedPositions } from './shared-positions.js';

/**
 * Checks that a state can be rebuilt from the snapshot and the log, and rewinds exporters that were ahead to the end of the log.
 * No broker may be running.
 * @param scratch a temporary directory, which is removed afterwards
 * @returns the position at which the log ends
 * @throws {ClusterError} LOST_LOG when the log is gone, or ends before the snapshot; nothing was changed then
 */
export async function acceptEndOfLog(
  cluster: Cluster,
  partitionId: number,
  scratch: string,
): Promise<number> {
  const log = await cluster.log(partitionId, 'existing');
  const { position, entry } = await log.find(Number.MAX_SAFE_INTEGER).finally(() => log.close());
  // An empty stream counts as lost, because NATS recreates a stream without entries when all its replicas come back empty.
  if (entry === 0) throw lostLog(partitionId, 'existing');
  // The position is read from the snapshot's state, because that state may be ahead of the log cursor that is stored with it.
  const needed = await withSnapshot(cluster, partitionId, scratch, (snapshot) => snapshot.position);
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

/**
 * Replays the log on top of the newest snapshot, and returns the partition's last position and key counter.
 * @throws if no state can be rebuilt from the snapshot and the log
 */
export function replayStreams(cluster: Cluster, log: PartitionLog, scratch: string): Promise<PartitionEnd> {
  return withSnapshot(cluster, log.partitionId, scratch, async (snapshot) =>
    replayToEnd(log.partitionId, snapshot, readLog(log, await log.find('start'), await endOf(log))),
  );
}

/**
 * Whether the log provably has all records that the state of a replica reflects.
 * @param directory the partition's directory
 * @throws when the replica's files cannot be read
 */
export async function isStateOfLog(log: PartitionLog, directory: string): Promise<boolean> {
  const seen = await readHighWaterMark(directory);
  if (seen === undefined || seen.position > (await endOf(log)) || (await hasOtherBatch(log, seen)))
    return false;
  const checkpoints = CheckpointStore.open(join(directory, 'state'));
  const { position } = checkpoints;
  await checkpoints.close();
  return position <= seen.position;
}

/**
 * Whether the log lacks the record with this position and timestamp, or has a different record at that position. Compacted
 * records cannot be compared.
 */
export async function hasLostRecord(
  log: PartitionLog,
  position: number,
  timestamp: number,
): Promise<boolean> {
  if (position > (await endOf(log))) return true;
  try {
    for await (const { payload } of readLog(log, await log.find(position), position)) {
      if (decodeRecords(payload).some((each) => each.position === position && each.timestamp === timestamp))
        return false;
    }
    return true;
  } catch (error) {
    if (isTrimmed(error)) return false;
    throw error;
  }
}

async function endOf(log: PartitionLog): Promise<number> {
  return (await log.find(Number.MAX_SAFE_INTEGER)).position;
}

/** Runs a function on the checkpoints of the newest snapshot. If there is no snapshot, the checkpoints are empty. */
async function withSnapshot<Result>(
  cluster: Cluster,
  partitionId: number,
  scratch: string,
  read: (snapshot: Checkpoints) => Result | Promise<Result>,
): Promise<Result> {
  const snapshot = await (await cluster.snapshots(partitionId)).newest();
  // The directory is cleared first, because a run that was killed may have left another partition's snapshot in it.
  await rm(scratch, { recursive: true, force: true });
  const disk = new CheckpointFiles(scratch);
  try {
    if (snapshot !== undefined) await disk.replace(snapshot);
    return await read(disk.checkpoints);
  } finally {
    await disk.close();
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Lowers the exporters' positions to the end of the log, because an exporter cannot open at a position that the log lacks. */
async function rewind(store: PositionStore, end: number): Promise<void> {
  const positions = [...(await store.load())].map(([id, stored]) => {
    const { position, deliveredPosition } = stored;
    const delivered =
      deliveredPosition === undefined ? {} : { deliveredPosition: Math.min(deliveredPosition, end) };
    return [id, { ...stored, ...delivered, position: Math.min(position, end) }] as const;
  });
  await store.save(new Map(positions));
}
