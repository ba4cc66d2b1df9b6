/** Reads the past of a partition from the broker's checkpoint and log. */
import { loadCheckpoint, type PartitionDirectories } from '@grevy/broker';
import type { KnownPast } from '@grevy/cluster';
import { EngineState } from '@grevy/engine';
import { decodeRecords, LocalLogReader, LogError } from '@grevy/log';
import type { AnyRecord, HistoryDeletionValue } from '@grevy/protocol';
import type { Gaps } from '@grevy/read-model';
import { CheckpointStore, DATA_FILE } from '@grevy/store';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { GAP_STATE_BUDGET_BYTES } from '../limits.js';

type Checkpoint = Pick<KnownPast, 'partitionId' | 'checkpoints'>;

/** Calls `work` with the engine's state from the newest checkpoint. Entities are loaded from that checkpoint on demand. */
export async function withEngineState<Result>(
  { partitionId, checkpoints }: Checkpoint,
  work: (state: EngineState) => Result | Promise<Result>,
): Promise<Result> {
  const pinned = checkpoints.pin?.();
  try {
    const state = new EngineState(partitionId, {
      budgetBytes: GAP_STATE_BUDGET_BYTES,
      coldReader: (table, key) => (pinned ?? checkpoints).read(table, key),
    });
    loadCheckpoint(state, checkpoints);
    return await work(state);
  } finally {
    pinned?.release();
  }
}

export function deletionsIn(checkpoint: Checkpoint): Promise<HistoryDeletionValue[]> {
  return withEngineState(checkpoint, (state) => [...state.historyDeletions.all()]);
}

/**
 * Projects a partition's records into a read model, at least up to a position. The read model's exporter must not be open.
 * @returns the history deletions that were found in the checkpoint and in those records
 */
export async function catchUp(
  readModel: Gaps,
  past: KnownPast,
  position: number,
): Promise<readonly HistoryDeletionValue[]> {
  const deletions = await deletionsIn(past);
  async function* records(): AsyncGenerator<readonly AnyRecord[]> {
    for await (const batch of past.records(position)) {
      for (const { recordType, valueType, value } of batch) {
        if (recordType === 'EVENT' && valueType === 'HISTORY_DELETION') deletions.push(value);
      }
      yield batch;
    }
  }
  await readModel.catchUp(past.partitionId, records());
  return deletions;
}

/** Calls `work` with the checkpoints and the log that a partition has on this disk. The partition must not be open. */
export async function withLocalPast<Result>(
  partitionId: number,
  directories: PartitionDirectories,
  work: (past: KnownPast) => Promise<Result>,
): Promise<Result> {
  const firstPosition = (await firstPositionOf(directories)) ?? 1;
  const checkpoints = CheckpointStore.open(directories.state);
  try {
    const records = (position: number) => recordsUpTo(directories.log, position);
    return await work({ partitionId, firstPosition, checkpoints, records });
  } finally {
    await checkpoints.close();
  }
}

/** Returns the first position of the log, or undefined for a new partition and for a log that the partition will reject. */
export async function firstPositionOf(directories: PartitionDirectories): Promise<number | undefined> {
  let cursor: LocalLogReader | undefined;
  try {
    cursor = await LocalLogReader.open({ directory: directories.log }, 'start');
    return (await cursor.next(Infinity))?.firstPosition ?? (await positionAfterCheckpoint(directories.state));
  } catch (error) {
    if (error instanceof LogError) return undefined;
    throw error;
  } finally {
    await cursor?.close();
  }
}

/**
 * Returns the position that follows the partition's checkpoint, or undefined if there is no checkpoint file. A log that has no
 * records begins at that position.
 */
async function positionAfterCheckpoint(directory: string): Promise<number | undefined> {
  if (!existsSync(join(directory, DATA_FILE))) return undefined;
  const checkpoints = CheckpointStore.open(directory);
  const { position } = checkpoints;
  await checkpoints.close();
  return position + 1;
}

async function* recordsUpTo(directory: string, position: number) {
  const cursor = await LocalLogReader.open({ directory }, 'start');
  try {
    for (let batch = await cursor.next(position); batch !== undefined; batch = await cursor.next(position)) {
      yield decodeRecords(batch.payload);
    }
  } finally {
    await cursor.close();
  }
}
