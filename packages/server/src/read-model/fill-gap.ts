/**
 * Restores what the read model has missed: its file was lost, or it was switched off while the log went on. What the log
 * still has becomes history; what ran at the newest checkpoint comes from the engine's state.
 */
import { join } from 'node:path';
import { EngineState } from '@grevy/engine';
import type { BrokerLogger, PartitionDirectories } from '@grevy/broker';
import type { FillReadModel, KnownPast } from '@grevy/cluster';
import { decodeRecords, LocalLogReader, LogError } from '@grevy/log';
import { gapsOf, READ_MODEL_FILE, type Gaps } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CheckpointStore } from '@grevy/store';
import { runningState } from './running-state.js';

/** @returns whether there was a gap */
async function fillGap(
  readModel: Gaps,
  { partitionId, firstPosition, checkpoints, records }: KnownPast,
): Promise<boolean> {
  const { position } = checkpoints;
  // A log that does not go back to its checkpoint is refused when the partition opens.
  if (position + 1 < firstPosition || !(await readModel.lacks(partitionId, firstPosition))) return false;
  const state = new EngineState(partitionId);
  for (const table of checkpoints.tables) {
    for (const [key, bytes] of checkpoints.scan(table)) state.tables.load(table, key, bytes);
  }
  await readModel.restore(partitionId, {
    records: records(position),
    running: runningState(state, position),
  });
  return true;
}

/** For replicas. @param directory with the read model of each; undefined when the server keeps none */
export function fillReplicaReadModel(
  directory: string | undefined,
  logger: BrokerLogger,
): FillReadModel | undefined {
  if (directory === undefined) return undefined;
  return async (past) => {
    const { partitionId } = past;
    const file = join(directory, String(partitionId), READ_MODEL_FILE);
    if (!(await fillGap(gapsOf(file, SYSTEM_RUNTIME), past))) return;
    logger.warn(
      { partitionId },
      `This broker has missed records of partition ${partitionId}: its history of what has ended begins anew, and what runs is complete`,
    );
  };
}

/** For a partition whose log is on this disk. @returns whether there was a gap */
export async function fillGapOfLocalLog(
  readModel: Gaps,
  partitionId: number,
  directories: PartitionDirectories,
): Promise<boolean> {
  const firstPosition = await firstPositionOf(directories.log);
  if (firstPosition === undefined || !(await readModel.lacks(partitionId, firstPosition))) return false;
  const checkpoints = CheckpointStore.open(directories.state);
  try {
    const records = (position: number) => recordsUpTo(directories.log, position);
    return await fillGap(readModel, { partitionId, firstPosition, checkpoints, records });
  } finally {
    await checkpoints.close();
  }
}

/** Undefined for a log without records, or one that the partition will refuse. */
async function firstPositionOf(directory: string): Promise<number | undefined> {
  let cursor: LocalLogReader | undefined;
  try {
    cursor = await LocalLogReader.open({ directory }, 'start');
    return (await cursor.next(Infinity))?.firstPosition;
  } catch (error) {
    if (error instanceof LogError) return undefined;
    throw error;
  } finally {
    await cursor?.close();
  }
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
