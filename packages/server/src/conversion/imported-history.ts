/**
 * When a single broker is converted to a cluster, this splits its read model by partition and sends each part to that partition's
 * replicas. The parts travel through NATS streams, because the original broker may hold no replica of a partition.
 */
import { Transfers } from '@grevy/broker';
import { untilAnswered, type Cluster } from '@grevy/cluster';
import { createDirectory, LOG_START } from '@grevy/log';
import { copyPartition, READ_MODEL_FILE } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { reportingProgress } from '@grevy/runtime/outgoing/response-body';
import { partitionsToOpen } from '@grevy/scaling';
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileChunks } from '@grevy/runtime/file-chunks';
import { writeReadModel } from '../backup/restore-read-model.js';
import { fileBytes } from '../file-bytes.js';
import { IMPORTED_HISTORY_READ_BYTES } from '../limits.js';
import { readModelDirectory, spaceCheck } from '../read-model/start-read-model.js';
import type { ConversionOptions } from './conversion-options.js';

export async function storeImportedHistory(
  cluster: Cluster,
  dataDirectory: string,
  partitionId: number,
  { settings, logger }: Pick<ConversionOptions, 'settings' | 'logger'>,
): Promise<void> {
  // A single broker that was restored from the backup of a cluster has a file for each partition.
  const file = [fileOf(dataDirectory), fileOf(dataDirectory, partitionId)].find((each) => existsSync(each));
  if (file === undefined) return;
  const scratch = join(readModelDirectory(dataDirectory), 'leaving');
  const copy = join(scratch, READ_MODEL_FILE);
  const removeScratch = () => rm(scratch, { recursive: true, force: true });
  await removeScratch();
  await mkdir(scratch);
  try {
    const requireSpace = spaceCheck(dataDirectory);
    await copyPartition(file, partitionId, copy, requireSpace);
    const totalBytes = fileBytes(copy);
    if (settings.existingNats === undefined)
      await requireSpace(totalBytes, `the history of partition ${partitionId} in its stream`);
    const store = await cluster.importedHistory(partitionId);
    await new Transfers(SYSTEM_RUNTIME, logger).track({ partitionId, kind: 'HISTORY' }, (report) =>
      store.write(
        LOG_START,
        reportingProgress(fileChunks(copy, IMPORTED_HISTORY_READ_BYTES), (doneBytes) =>
          report(doneBytes, totalBytes),
        ),
      ),
    );
  } finally {
    await removeScratch();
  }
}

/**
 * Downloads the imported read model from the cluster for each of this broker's replicas that has no read model yet. Partitions
 * without an imported read model are skipped.
 * @throws {ClusterError}
 */
export async function fetchImportedHistory(
  cluster: Cluster,
  { dataDirectory, settings, logger, stopped = new AbortController().signal }: ConversionOptions,
): Promise<void> {
  const onWaiting = (reason: string) => logger.warn({}, reason);
  const waiting = { runtime: SYSTEM_RUNTIME, onWaiting, closed: stopped };
  const fetch = async (partitionId: number): Promise<void> => {
    const history = await (await cluster.importedHistory(partitionId)).newest();
    if (history === undefined) return;
    logger.info({ partitionId }, `The history of partition ${partitionId} is being fetched from the cluster`);
    await createDirectory(dataDirectory);
    await spaceCheck(dataDirectory)(history.byteLength, `the history of partition ${partitionId}`);
    await new Transfers(SYSTEM_RUNTIME, logger).track({ partitionId, kind: 'HISTORY' }, (report) =>
      writeReadModel(
        reportingProgress(history.read(), (doneBytes) => report(doneBytes, history.byteLength)),
        readModelDirectory(dataDirectory, partitionId),
      ),
    );
  };
  const fetching = partitionsToOpen(cluster.configuration.current, settings.nodeId)
    .filter((partitionId) => !existsSync(fileOf(dataDirectory, partitionId)))
    .map((id) => untilAnswered(`the history of partition ${id}`, () => fetch(id), waiting));
  await Promise.all(fetching);
}

function fileOf(dataDirectory: string, partitionId?: number): string {
  return join(readModelDirectory(dataDirectory, partitionId), READ_MODEL_FILE);
}
