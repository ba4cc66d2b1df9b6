/**
 * Copies a single broker's data into the empty streams of a cluster: checkpoints, logs, exporter positions, history and
 * documents.
 */
import {
  encodeLog,
  FilePositionStore,
  neededPosition,
  readLocalLog,
  Transfers,
  type DataDirectory,
  type ReportProgress,
} from '@grevy/broker';
import { CheckpointFiles, BOOTSTRAP_NODE_ID, sharedPositions, type Cluster } from '@grevy/cluster';
import { SegmentLog } from '@grevy/log';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { join } from 'node:path';
import { archiveOf, restoreDocuments } from '../backup/documents-archive.js';
import { importIntoStreams, type PartitionSource } from '../backup/import-partition.js';
import { documentsDirectory, FileStorage } from '../documents/file-storage.js';
import type { ConversionOptions } from './conversion-options.js';
import { storeImportedHistory } from './imported-history.js';

/**
 * Matches the read model's exporter. Its position is not copied, because each replica's read model has its own ID and position.
 */
const READ_MODEL_EXPORTER = /^read-model-/;

export async function copyIntoStreams(
  cluster: Cluster,
  directory: DataDirectory,
  { settings, logger, stopped }: ConversionOptions,
): Promise<void> {
  const transfers = new Transfers(SYSTEM_RUNTIME, logger);
  for (let partitionId = 1; partitionId <= settings.partitionsCount; partitionId++) {
    logger.info({ partitionId }, `Partition ${partitionId} is being copied into the cluster`);
    // Write the exporter positions first. At its start, the cluster takes their presence as the sign that a copy has begun (see
    // cluster/src/cluster-bootstrap.ts).
    const metadata = await cluster.metadata(partitionId);
    const positions = await new FilePositionStore(
      join(directory.rootOf(partitionId), 'exporters.json'),
    ).load();
    const shared = [...positions].filter(([id]) => !READ_MODEL_EXPORTER.test(id));
    await sharedPositions(metadata, partitionId).save(new Map(shared));
    await transfers.track({ partitionId, kind: 'STATE' }, (report) =>
      copyStateAndLog(cluster, directory, partitionId, stopped, report),
    );
    await storeImportedHistory(cluster, directory.path, partitionId, { settings, logger });
  }
  const documents = new FileStorage(documentsDirectory(directory.path));
  await cluster.ensureDocuments();
  await restoreDocuments(archiveOf(documents, await documents.list('entries')), cluster.documents);
}

async function copyStateAndLog(
  cluster: Cluster,
  directory: DataDirectory,
  partitionId: number,
  stopped: AbortSignal | undefined,
  report: ReportProgress,
): Promise<void> {
  const directories = await directory.partition(partitionId);
  const log = await cluster.log(partitionId);
  // An append waits indefinitely for a majority, and only closing the log ends that wait.
  const closeLog = () => void log.close();
  stopped?.addEventListener('abort', closeLog);
  let disk: CheckpointFiles | undefined;
  try {
    stopped?.throwIfAborted();
    const files = (disk = new CheckpointFiles(directories.state));
    const extent = await extentOf(directories.log, partitionId, files);
    await importIntoStreams(cluster, log, {
      ...extent,
      brokerId: BOOTSTRAP_NODE_ID,
      checkpoint: () => checkpointOf(files, report),
      records: () => encodeLog(readLocalLog(directories, extent.lastPosition)),
    });
  } finally {
    stopped?.removeEventListener('abort', closeLog);
    await disk?.close();
    await log.close();
  }
}

/**
 * Returns the first and last position of a log. Opening the log truncates a write that a crash has left incomplete.
 * @throws if the log and the checkpoint do not form a complete state
 */
async function extentOf(
  directory: string,
  partitionId: number,
  { checkpoints }: CheckpointFiles,
): Promise<Pick<PartitionSource, 'firstPosition' | 'lastPosition'>> {
  const log = await SegmentLog.open({ directory, partitionId, durablePosition: checkpoints.position });
  const { firstPosition, end } = log;
  await log.close();
  if (firstPosition <= neededPosition(checkpoints)) return { firstPosition, lastPosition: end.position };
  throw new Error(`The log of partition ${partitionId} does not go back to its checkpoint.`);
}

async function* checkpointOf(files: CheckpointFiles, report: ReportProgress): AsyncGenerator<Uint8Array> {
  const copy = await files.copy();
  if (copy === undefined) return;
  try {
    let doneBytes = 0;
    for await (const piece of copy.read()) {
      yield piece;
      doneBytes += piece.length;
      report(doneBytes, copy.byteLength);
    }
  } finally {
    await copy.remove();
  }
}
