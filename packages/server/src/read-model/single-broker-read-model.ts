/**
 * The read model of a broker whose logs are on its own disk. One file has all partitions, unless the broker was restored from
 * the backup of a cluster: then each partition keeps the file that it had there, and their results are merged.
 */
import { InsufficientSpaceError, type PartitionDirectories, type PartitionPort } from '@grevy/broker';
import {
  type Change,
  MergedReadModel,
  missingHistoryOf,
  READ_MODEL_FILE,
  ReadModelUnavailableError,
  type ReadModel,
  type StartedReadModel,
} from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { IncidentLog } from '../logging/incident-log.js';
import { fillGapsFromLocalLogs, type LocalPartitions } from './fill-gap.js';
import { formatMissingHistory, MISSING_HISTORY_ADVICE } from './missing-history-text.js';
import type { ServerReadModel } from './server-read-model.js';
import { readModelDirectory, startReadModelFile, type ReadModelContext } from './start-read-model.js';
import { writeFailure } from './write-failure.js';

/** The files by partition ID. The file that has all partitions has the key `undefined`. */
type Files = ReadonlyMap<number | undefined, StartedReadModel>;

/**
 * Starts the read model of a single broker. Each file fills its gaps before its partitions open. Missing history and new
 * incidents are logged.
 */
export async function startSingleBrokerReadModel(context: ReadModelContext): Promise<ServerReadModel> {
  const isOneFile = !hasFileForEachPartition(context);
  const files = new Map<number | undefined, StartedReadModel>();
  const gapFailures = new Map<StartedReadModel, string>();
  const partitions: PartitionPort[] = [];
  const listeners = new Set<(change: Change) => void>();
  const incidents = new IncidentLog(context.logger, () => SYSTEM_RUNTIME.now(), context.maskedVariables);
  const startFile = async (ofFile: ReadModelContext['partitions'], partitionId?: number): Promise<void> => {
    const started = await startReadModelFile(context, partitionId);
    const gapFailure = await fillGaps(started, onDisk(ofFile), context);
    if (gapFailure !== undefined) gapFailures.set(started, gapFailure);
    started.onIncidents((notification) => incidents.report(notification, started.readModel));
    started.watchWriting(() => gapFailure ?? writeFailure(partitions, started.exporter.id));
    if (!isOneFile) started.readModel.onChange((change) => listeners.forEach((listener) => listener(change)));
    files.set(partitionId, started);
  };
  if (isOneFile) await startFile(context.partitions);
  const all = () => [...files.values()];
  const readModel = files.get(undefined)?.readModel ?? merged(files, listeners);
  const missingOf = (partitionId: number) =>
    missingHistoryOf([fileOf(files, partitionId).progressOf(partitionId)]);
  // The hooks for closing a partition do nothing, because partitions never leave a single broker.
  const nothing = () => Promise.resolve();
  return {
    readModel,
    isOneFile,
    async beforeOpen(partitionId, directories) {
      if (!isOneFile && !files.has(partitionId))
        await startFile(new Map([[partitionId, directories]]), partitionId);
      for (const missing of missingOf(partitionId)) {
        context.logger.warn({ ...missing }, `${formatMissingHistory(missing)} ${MISSING_HISTORY_ADVICE}`);
      }
      const file = fileOf(files, partitionId);
      const { exporter } = file;
      const gapFailure = gapFailures.get(file);
      return [gapFailure === undefined ? exporter : { ...exporter, args: { ...exporter.args, gapFailure } }];
    },
    afterOpen(partition) {
      partitions.push(partition);
    },
    beforeClose: nothing,
    afterClose: nothing,
    delete: nothing,
    start: nothing,
    ownReadModel: () => Promise.resolve(readModel),
    progress: () => readModel.progress(),
    missingHistory: () => partitions.flatMap(({ partitionId }) => missingOf(partitionId)),
    async acceptLoss(partitionIds) {
      for (const partitionId of partitionIds) await fileOf(files, partitionId).acceptLoss(partitionId);
    },
    failure: () =>
      all()
        .map((each) => each.failure())
        .find((failure) => failure !== undefined),
    files: all,
    openImage: (partitionId) => fileOf(files, partitionId).openImage(),
    async close() {
      await Promise.all(all().map((each) => each.close()));
    },
  };
}

/**
 * Fills the gaps in the history of a read model file from the local logs. If disk space is lacking, the server still starts,
 * because the engine does not need the history.
 * @returns the reason if a gap remains
 */
async function fillGaps(
  started: StartedReadModel,
  partitions: LocalPartitions,
  { logger, requireSpace }: ReadModelContext,
): Promise<string | undefined> {
  try {
    await fillGapsFromLocalLogs(started, partitions, logger, requireSpace);
    return undefined;
  } catch (error) {
    if (!(error instanceof InsufficientSpaceError)) {
      await started.close();
      throw error;
    }
    const failure = `${error.message} Searches are unavailable until you free the space and restart the server.`;
    logger.error({ file: started.file }, failure);
    return failure;
  }
}

export function hasFileForEachPartition({ dataDirectory, partitions }: ReadModelContext): boolean {
  if (dataDirectory === undefined) return false;
  const hasFile = (partitionId?: number) =>
    existsSync(join(readModelDirectory(dataDirectory, partitionId), READ_MODEL_FILE));
  return !hasFile() && [...partitions.keys()].some(hasFile);
}

function onDisk(partitions: ReadonlyMap<number, PartitionDirectories | undefined>): LocalPartitions {
  return new Map([...partitions].flatMap(([id, directories]) => (directories ? [[id, directories]] : [])));
}

function fileOf(files: Files, partitionId: number): StartedReadModel {
  const file = files.get(partitionId) ?? files.get(undefined);
  if (file === undefined) throw new ReadModelUnavailableError(`There is no partition ${partitionId}.`);
  return file;
}

function merged(files: Files, listeners: Set<(change: Change) => void>): ReadModel {
  return new MergedReadModel({
    shards: () =>
      [...files].flatMap(([id, { readModel }]) =>
        id === undefined ? [] : [{ partitionIds: [id], readModel }],
      ),
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    close: () => Promise.resolve(),
  });
}
