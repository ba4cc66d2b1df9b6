/**
 * Fills a gap in the read model, which arises if its file was lost or if it was switched off while the log continued. The records
 * that the log still has are projected. Instances that were running at the newest checkpoint are taken from the engine's state.
 * Finally, any readable history from a damaged file is added.
 */
import { join } from 'node:path';
import type { BrokerLogger, PartitionDirectories } from '@grevy/broker';
import type { FillReadModel, KnownPast } from '@grevy/cluster';
import type { HistoryDeletionValue } from '@grevy/protocol';
import {
  fileToSalvage,
  gapsOf,
  mergeDamagedFile,
  READ_MODEL_FILE,
  type Gaps,
  type RequireSpace,
  type SalvageOptions,
  type StartedReadModel,
} from '@grevy/read-model';
import { SYSTEM_RUNTIME, whileWaiting } from '@grevy/runtime';
import type { ReadModelLocation } from '../cluster/replica-program.js';
import { fileBytes } from '../file-bytes.js';
import { HISTORY_MERGE_SPACE_FACTOR } from '../limits.js';
import { catchUp, firstPositionOf, withEngineState, withLocalPast } from './known-past.js';
import { runningState } from './running-state.js';
import { readModelDirectory, spaceCheck } from './start-read-model.js';

/** The directories of the partitions that share one read model file and have their logs on this disk, by partition id. */
export type LocalPartitions = ReadonlyMap<number, PartitionDirectories>;

/**
 * Fills the gap in a partition's read model.
 * @returns false if the log does not reach back to the checkpoint, so that a gap remains
 */
async function fillGap(readModel: Gaps, past: KnownPast, logger: BrokerLogger): Promise<boolean> {
  const { partitionId } = past;
  const { position } = past.checkpoints;
  if (position + 1 < past.firstPosition) return false;
  const restoring = withEngineState(past, (state) =>
    readModel.restore(partitionId, {
      records: past.records(position),
      running: runningState(state, position),
      stateBytes: past.checkpoints.usedBytes,
    }),
  );
  await whileWaiting(restoring, SYSTEM_RUNTIME, (seconds) =>
    logger.info(
      { partitionId },
      `Still filling the gap in the history of partition ${partitionId} from its state after ${seconds} s`,
    ),
  );
  return true;
}

export function fillReplicaReadModel(
  location: ReadModelLocation,
  logger: BrokerLogger,
): FillReadModel | undefined {
  if (location === undefined) return undefined;
  const { dataDirectory, reservedBytes } = location;
  return async (past, defersGap) => {
    const { partitionId, firstPosition } = past;
    const file = join(readModelDirectory(dataDirectory, partitionId), READ_MODEL_FILE);
    const requireSpace = spaceCheck(dataDirectory, reservedBytes);
    const gaps = gapsOf(file, SYSTEM_RUNTIME, requireSpace);
    try {
      if (await gaps.lacks(partitionId, firstPosition)) {
        logger.warn(
          { partitionId },
          `The read model of this broker has missed records of partition ${partitionId}`,
        );
        if (defersGap) await gaps.announce(partitionId, firstPosition);
        if (defersGap || !(await fillGap(gaps, past, logger))) return false;
      }
      await salvage(file, logger, requireSpace, {
        partitionIds: [partitionId],
        catchUp: (positions) => catchUp(gaps, past, positions.get(partitionId) ?? 0),
      });
      return true;
    } catch (error) {
      // The gap could not be filled. The partition's replica runs without a read model until `ReplicaReadModel` has repaired the
      // model.
      logger.error(
        { error, partitionId },
        `The gap in the read model of partition ${partitionId} remains: ${String(error)}`,
      );
      return false;
    }
  };
}

/**
 * Fills the gaps from the local logs, while none of the partitions is open. A partition whose log does not reach back to its
 * checkpoint fails later, when it opens.
 * @throws {InsufficientSpaceError}
 */
export async function fillGapsFromLocalLogs(
  readModel: StartedReadModel,
  partitions: LocalPartitions,
  logger: BrokerLogger,
  requireSpace?: RequireSpace,
): Promise<void> {
  let hasChanged = false;
  for (const [partitionId, directories] of partitions) {
    const firstPosition = await firstPositionOf(directories);
    if (firstPosition === undefined || !(await readModel.lacks(partitionId, firstPosition))) continue;
    await withLocalPast(partitionId, directories, (past) => fillGap(readModel, past, logger));
    hasChanged = true;
  }
  const isSalvaged = await salvage(readModel.file, logger, requireSpace, {
    partitionIds: [...partitions.keys()],
    catchUp: (positions) => catchUpFromLocalLogs(readModel, partitions, (id) => positions.get(id) ?? 0),
  });
  if (hasChanged || isSalvaged) await readModel.refreshProgress();
}

/** Runs `catchUp` for each of the partitions. */
export async function catchUpFromLocalLogs(
  readModel: Gaps,
  partitions: LocalPartitions,
  positionOf: (partitionId: number) => number,
): Promise<readonly HistoryDeletionValue[]> {
  const deletions = await Array.fromAsync(partitions, ([id, directories]) =>
    withLocalPast(id, directories, (past) => catchUp(readModel, past, positionOf(id))),
  );
  return deletions.flat();
}

/**
 * Merges the readable rows of a damaged file. A failure does not stop the start, and the gap is reported like any other.
 * @returns whether there was a damaged file
 */
async function salvage(
  file: string,
  logger: BrokerLogger,
  requireSpace: RequireSpace | undefined,
  options: Omit<SalvageOptions, 'nowMs'>,
): Promise<boolean> {
  const damagedFile = fileToSalvage(file);
  if (damagedFile === undefined) return false;
  try {
    // If the space is lacking, the file stays marked for salvage, and the next start tries again.
    await requireSpace?.(HISTORY_MERGE_SPACE_FACTOR * fileBytes(damagedFile), 'the damaged history');
    const result = await mergeDamagedFile(file, damagedFile, { ...options, nowMs: SYSTEM_RUNTIME.now() });
    if (result === undefined) return true;
    const { addedInstances, damagedTables } = result;
    const loss =
      damagedTables.length === 0 ? 'No row is lost' : `Rows are lost in ${damagedTables.join(', ')}`;
    logger.warn(
      { file: damagedFile, addedInstances, damagedTables },
      `The readable history of the damaged read model was saved into the new one: ${addedInstances} process instances besides those that the log still has. ${loss}. A value that the damage has changed stays changed`,
    );
  } catch (error) {
    logger.error(
      { error, file: damagedFile },
      `No history could be saved from the damaged read model, which is kept as ${damagedFile}: ${String(error)}`,
    );
  }
  return true;
}
