/**
 * Fills the log of a partition with existing records, which come from a backup or from a single broker. The records keep their
 * positions.
 */
import { appendAll, batchesOfSkip, decodeLog, type Skip } from '@grevy/broker';
import type { Cluster } from '@grevy/cluster';
import { type AppendRequest, LogError, type LogCursor, logStartAt, type PartitionLog } from '@grevy/log';
import { COMPATIBLE_VERSION } from '../compatible-version.js';

export interface PartitionSource {
  /** The ID of the broker from which the data comes. */
  readonly brokerId: number;
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** Reads the file of the checkpoint that precedes the records. It is needed only if the records do not begin at position 1. */
  checkpoint(): AsyncIterable<Uint8Array>;
  /** Reads the records in the format of `encodeLog`. */
  records(): AsyncIterable<Uint8Array>;
}

const LEAD_TIMEOUT_MS = 10_000;

/**
 * Imports a partition into its streams. If the records do not begin at position 1, it first writes a snapshot, from which brokers
 * without data start. The log must be empty, or hold an interrupted import of the same source.
 */
export async function importIntoStreams(
  cluster: Pick<Cluster, 'snapshots'>,
  log: PartitionLog,
  source: PartitionSource,
): Promise<void> {
  const end = await log.find(Number.MAX_SAFE_INTEGER);
  if (end.entry > 0) return importRecords(log, source, end);
  const start = logStartAt(source.firstPosition);
  if (start.position > 0) {
    const snapshots = await cluster.snapshots(log.partitionId);
    await snapshots.write(start, source.checkpoint());
  }
  await importRecords(log, source, start);
}

/**
 * Appends the source's records to the log.
 * @param start the current end of the log; the source's records up to there are skipped
 */
export async function importRecords(
  log: PartitionLog,
  source: PartitionSource,
  start: LogCursor,
): Promise<void> {
  const { partitionId } = log;
  async function* missingBatches() {
    for await (const batch of decodeLog(source.records()))
      if (batch.firstPosition > start.position) yield batch;
  }
  const appended = await appendBatches(log, start, source.brokerId, missingBatches());
  // If the source has no records, the checkpoint contains the whole state.
  const position = Math.max(appended, start.position);
  if (position < source.lastPosition) {
    throw new Error(
      `The copy of the log of partition ${partitionId} ends at ${position}, not at ${source.lastPosition}.`,
    );
  }
}

/**
 * Becomes the leader of the log, and appends the batches.
 * @returns the position of their last record
 */
async function appendBatches(
  log: PartitionLog,
  end: LogCursor,
  nodeId: number,
  batches: AsyncIterable<AppendRequest> | Iterable<AppendRequest>,
): Promise<number> {
  const leader = { nodeId, member: 'restore', version: COMPATIBLE_VERSION };
  const leadership = await log.lead(end, leader, LEAD_TIMEOUT_MS);
  if (leadership.kind !== 'leading') {
    throw new LogError(
      'FENCED',
      `The log of partition ${log.partitionId} cannot be written: ${leadership.kind}.`,
    );
  }
  const appended = await appendAll(leadership.writer, batches);
  await leadership.writer.close();
  return appended;
}

/**
 * Appends batches that advance the log past the positions of lost records. After an interrupted attempt, it appends only the
 * batches that are still missing.
 */
export async function appendSkip(log: PartitionLog, nodeId: number, skip: Skip): Promise<void> {
  const end = await log.find(Number.MAX_SAFE_INTEGER);
  await appendBatches(log, end, nodeId, batchesOfSkip({ ...skip, position: end.position }));
}
