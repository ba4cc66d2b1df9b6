/** Fills the gaps in the history of a stopped broker from a backup. The engine's state and log stay as they are (ADR 49). */
import {
  type BackupStore,
  type BrokerLogger,
  ConfigurationFile,
  DataDirectory,
  decodeLog,
  type PartitionDirectories,
  type ReportProgress,
} from '@grevy/broker';
import { decodeRecords } from '@grevy/log';
import type { HistoryDeletionValue } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import {
  gapsOf,
  mergeOlderFile,
  missingHistoryOf,
  READ_MODEL_FILE,
  type MergeResult,
  type MissingHistory,
  type StartedReadModel,
} from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CheckpointStore } from '@grevy/store';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ReadModelSettings } from '../configuration/read-model-options.js';
import { HISTORY_MERGE_SPACE_FACTOR } from '../limits.js';
import { catchUpFromLocalLogs, fillGapsFromLocalLogs, type LocalPartitions } from '../read-model/fill-gap.js';
import { deletionsIn } from '../read-model/known-past.js';
import { hasFileForEachPartition } from '../read-model/single-broker-read-model.js';
import {
  readModelContext,
  readModelDirectory,
  startReadModelFile,
  type ReadModelContext,
} from '../read-model/start-read-model.js';
import { readObject } from './backup-objects.js';
import { type Manifest, manifestOf, readManifests } from './manifest.js';
import { type BackupSettings, openBackupStore } from './open-backup-store.js';
import { objectBytes, RestoreMeter } from './restore-meter.js';
import { historyOfAllPartitions, writeReadModel } from './restore-read-model.js';
import { hasCompleteHistory, hasHistory, storedBackups } from './stored-backups.js';

export interface HistoryRestoreOptions {
  /** The backup to use. The default is the newest backup with a complete history, or else the newest that has any history. */
  readonly backupId: number | undefined;
  readonly backups: BackupSettings;
  readonly readModel: ReadModelSettings;
  readonly dataDirectory: string;
  /** The partition count in the settings. */
  readonly partitionCount: number;
  /** Whether the broker is one of several, whose logs are shared. */
  readonly isReplica: boolean;
  /** Receives the progress, which starts again for each read model in the backup. */
  readonly onProgress?: ReportProgress | undefined;
  /** Receives messages for the operator. */
  readonly report: (text: string) => void;
}

export interface RestoredHistory extends MergeResult {
  readonly backupId: number;
  /** The partitions of this broker that had a gap. */
  readonly partitionIds: readonly number[];
  readonly missingHistory: readonly MissingHistory[];
}

interface Restore extends HistoryRestoreOptions {
  readonly store: BackupStore;
  /** One manifest for each partition of the backup. */
  readonly manifests: readonly Manifest[];
  readonly context: ReadModelContext;
}

/**
 * Fills the gaps in a stopped broker's history from a backup.
 * @throws Error which says why the backup does not fit, or that the broker still runs
 */
export async function restoreHistory(options: HistoryRestoreOptions): Promise<RestoredHistory> {
  const { dataDirectory, isReplica, partitionCount, report } = options;
  if (!existsSync(join(dataDirectory, 'partitions'))) {
    throw new Error(
      `The data directory ${dataDirectory} has no partitions. To restore a whole backup, use "grevy restore".`,
    );
  }
  const known = await ConfigurationFile.stored(isReplica ? join(dataDirectory, 'nats') : dataDirectory);
  const firstCount = known?.routing.messagePartitionCount ?? partitionCount;
  const directory = await DataDirectory.open(dataDirectory, firstCount);
  try {
    const store = openBackupStore(options.backups);
    const { backupId, manifests } = await chooseBackup(store, options, known?.partitions.length);
    const partitions = new Map<number, PartitionDirectories>();
    for (const id of await directory.partitionIds()) partitions.set(id, await directory.partition(id));
    const logger = reportingLogger(report);
    const context = readModelContext({ dataDirectory, logger }, options.readModel, partitions);
    const restore = { ...options, store, manifests, context };
    const results = [];
    if (isReplica || hasFileForEachPartition(context)) {
      for (const entry of partitions) results.push(await restoreFile(restore, new Map([entry]), entry[0]));
    } else results.push(await restoreFile(restore, partitions, undefined));
    const merges = results.flatMap((result) => result.merges);
    return {
      backupId,
      partitionIds: results.flatMap((result) => result.partitionIds),
      addedInstances: merges.reduce((sum, merge) => sum + merge.addedInstances, 0),
      unknownOutcomes: merges.reduce((sum, merge) => sum + merge.unknownOutcomes, 0),
      missingHistory: results.flatMap((result) => result.missingHistory),
    };
  } finally {
    await directory.close();
  }
}

async function chooseBackup(store: BackupStore, options: HistoryRestoreOptions, partitionCount?: number) {
  const stored = await readManifests(store, partitionCount ?? options.partitionCount);
  const backups = storedBackups(stored, () => false);
  const backup =
    options.backupId === undefined
      ? (backups.find(hasCompleteHistory) ?? backups.find(hasHistory))
      : backups.find(({ backupId }) => backupId === options.backupId);
  if (backup === undefined) {
    throw new Error(
      options.backupId === undefined
        ? 'The store has no completed backup with history.'
        : `Backup with id ${options.backupId} does not exist`,
    );
  }
  const { backupId, state } = backup;
  if (state !== 'COMPLETED') throw new Error(`Backup ${backupId} is ${state}; choose a completed one.`);
  if (!hasHistory(backup)) {
    throw new Error(
      `Backup ${backupId} has no history: an older release or a server without a read model took it.`,
    );
  }
  const partitionIds = [...new Set(backup.manifests.map(({ partitionId }) => partitionId))].sort(
    (a, b) => a - b,
  );
  return { backupId, manifests: partitionIds.flatMap((id) => manifestOf(backup.manifests, id) ?? []) };
}

/**
 * Fills the gaps in one read model file from the backup.
 * @param fileId the ID of the file's partition, or undefined for the file that has all partitions
 */
async function restoreFile(restore: Restore, partitions: LocalPartitions, fileId: number | undefined) {
  const { context, dataDirectory, isReplica, manifests } = restore;
  if (isReplica && !existsSync(join(readModelDirectory(dataDirectory, fileId), READ_MODEL_FILE))) {
    throw new Error(
      `This broker has no read model of partition ${fileId}. Start it once: it fetches the history from another replica, or finds out what is missing.`,
    );
  }
  const readModel = await startReadModelFile(context, fileId);
  try {
    if (!isReplica) await fillGapsFromLocalLogs(readModel, partitions, context.logger, context.requireSpace);
    const progress = () => [...partitions.keys()].map((id) => readModel.progressOf(id));
    const partitionIds = progress()
      .filter(({ completeSinceMs }) => completeSinceMs !== undefined)
      .map(({ partitionId }) => partitionId);
    const own = manifests.filter(({ partitionId }) => partitions.has(partitionId));
    const lacking = own.filter(({ partitionId }) => partitionIds.includes(partitionId));
    const whole = historyOfAllPartitions(manifests);
    const sources = whole === undefined ? lacking.filter((each) => each.readModel !== undefined) : [whole];
    const merges: MergeResult[] = [];
    for (const source of lacking.length === 0 ? [] : sources) {
      merges.push(
        await mergeBackup(restore, readModel, partitions, source, source === whole ? own : [source]),
      );
    }
    await readModel.refreshProgress();
    return { partitionIds, merges, missingHistory: missingHistoryOf(progress()) };
  } finally {
    await readModel.close();
  }
}

/**
 * Merges one read model of the backup into the broker's read model.
 * @param source the manifest of the backup's partition that contains the read model
 * @param logs the manifests of the partitions whose logs have records that this read model has not projected yet
 */
async function mergeBackup(
  { store, context, dataDirectory, isReplica, report, onProgress }: Restore,
  readModel: StartedReadModel,
  partitions: LocalPartitions,
  source: Manifest,
  logs: readonly Manifest[],
): Promise<MergeResult> {
  const ids = logs.map(({ partitionId }) => partitionId).join(', ');
  report(`Reading the history of partition ${ids} from backup ${source.backupId}.`);
  const directory = join(dataDirectory, 'history-restore.tmp');
  await rm(directory, { recursive: true, force: true });
  try {
    const { history } = await objectBytes(store, [source]);
    await context.requireSpace?.(HISTORY_MERGE_SPACE_FACTOR * history, 'the history of the backup');
    const meter = new RestoreMeter(store, history + (await objectBytes(store, logs)).log, onProgress);
    const olderFile = await writeReadModel(readObject(meter, source, READ_MODEL_FILE), directory);
    const older = gapsOf(olderFile, SYSTEM_RUNTIME);
    for (const manifest of logs) {
      const { partitionId, firstPosition = 1 } = manifest;
      if (!(await older.lacks(partitionId, firstPosition)))
        await older.catchUp(partitionId, recordsOf(meter, manifest));
    }
    const positionOf = (id: number) =>
      Math.max(readModel.progressOf(id).position, manifestOf(logs, id)?.checkpointPosition ?? 0);
    const deletions = isReplica
      ? await deletionsInCheckpoints(partitions)
      : await catchUpFromLocalLogs(readModel, partitions, positionOf);
    const options = { partitionIds: [...partitions.keys()], deletions, nowMs: SYSTEM_RUNTIME.now() };
    return mergeOlderFile(readModel.file, olderFile, options);
  } catch (error) {
    const reason = messageOf(error);
    throw new Error(`Backup ${source.backupId} cannot restore the history of partition ${ids}. ${reason}`, {
      cause: error,
    });
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function* recordsOf(meter: RestoreMeter, manifest: Manifest) {
  for await (const { payload } of decodeLog(readObject(meter, manifest, 'log'))) yield decodeRecords(payload);
}

/** Reads the history deletions from the checkpoints alone, because a replica's log cannot be read while its broker is stopped. */
async function deletionsInCheckpoints(partitions: LocalPartitions): Promise<readonly HistoryDeletionValue[]> {
  const deletions: (readonly HistoryDeletionValue[])[] = [];
  for (const [partitionId, { state }] of partitions) {
    const checkpoints = CheckpointStore.open(state);
    try {
      deletions.push(await deletionsIn({ partitionId, checkpoints }));
    } finally {
      await checkpoints.close();
    }
  }
  return deletions.flat();
}

function reportingLogger(report: (text: string) => void): BrokerLogger {
  const write = (_details: object, message: string) => report(`${message}.`);
  return { debug: () => undefined, info: write, warn: write, error: write };
}
