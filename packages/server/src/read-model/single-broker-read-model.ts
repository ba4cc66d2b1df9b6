/**
 * The read model of a broker whose logs are on its own disk. One file has all partitions, unless the broker was restored from
 * the backup of a cluster: then each partition keeps the file that it had there, and their results are merged.
 */
import type { PartitionPort } from '@grevy/broker';
import {
  type Change,
  MergedReadModel,
  READ_MODEL_FILE,
  ReadModelUnavailableError,
  type ReadModel,
  type StartedReadModel,
} from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { IncidentLog } from '../logging/incident-log.js';
import { fillGapOfLocalLog } from './fill-gap.js';
import type { ServerReadModel } from './server-read-model.js';
import { readModelDirectory, startReadModelFile, type ReadModelContext } from './start-read-model.js';
import { writeFailure } from './write-failure.js';

/** By partition id; the key of the file that has all partitions is undefined. */
type Files = ReadonlyMap<number | undefined, StartedReadModel>;

/** Each partition restores what it has missed before it opens. New incidents are logged. */
export async function startSingleBrokerReadModel(context: ReadModelContext): Promise<ServerReadModel> {
  const isOneFile = !hasFileForEachPartition(context);
  const files = new Map<number | undefined, StartedReadModel>();
  const partitions: PartitionPort[] = [];
  const listeners = new Set<(change: Change) => void>();
  const incidents = new IncidentLog(context.logger, () => SYSTEM_RUNTIME.now());
  const startFile = async (partitionId?: number): Promise<void> => {
    const started = await startReadModelFile(context, partitionId);
    started.onIncidents((notification) => incidents.report(notification));
    started.watchWriting(() => writeFailure(partitions, started.exporter.id));
    if (!isOneFile) started.readModel.onChange((change) => listeners.forEach((listener) => listener(change)));
    files.set(partitionId, started);
  };
  if (isOneFile) await startFile();
  const all = () => [...files.values()];
  const readModel = files.get(undefined)?.readModel ?? merged(files, listeners);
  // Its partitions never leave it.
  const nothing = () => Promise.resolve();
  return {
    readModel,
    isOneFile,
    async beforeOpen(partitionId, directories) {
      if (!isOneFile && !files.has(partitionId)) await startFile(partitionId);
      const file = fileOf(files, partitionId);
      if (directories !== undefined) await fillGapOfLocalLog(file, partitionId, directories);
      return [file.exporter];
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
    failure: () =>
      all()
        .map((each) => each.failure())
        .find((failure) => failure !== undefined),
    copyInto: (partitionId, target) => fileOf(files, partitionId).copyInto(target),
    async close() {
      await Promise.all(all().map((each) => each.close()));
    },
  };
}

function hasFileForEachPartition({ dataDirectory, partitions }: ReadModelContext): boolean {
  if (dataDirectory === undefined) return false;
  const hasFile = (partitionId?: number) =>
    existsSync(join(readModelDirectory(dataDirectory, partitionId), READ_MODEL_FILE));
  return !hasFile() && [...partitions.keys()].some(hasFile);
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
