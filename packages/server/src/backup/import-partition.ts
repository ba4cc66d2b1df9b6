/** Fills the empty log of a partition with records that keep their positions: those of a backup, or of a single broker. */
import { appendAll, decodeLog } from '@grevy/broker';
import type { Cluster } from '@grevy/cluster';
import { LogError, type LogCursor, logStartAt, type PartitionLog } from '@grevy/log';
import { COMPATIBLE_VERSION } from '../compatible-version.js';

export interface PartitionSource {
  /** The broker that it is from. */
  readonly brokerId: number;
  readonly firstPosition: number;
  readonly lastPosition: number;
  /** The file of a checkpoint that the records go back to. It is read only if they do not begin at position 1. */
  checkpoint(): AsyncIterable<Uint8Array>;
  /** As `encodeLog` gives them. */
  records(): AsyncIterable<Uint8Array>;
}

const LEAD_TIMEOUT_MS = 10_000;

/** Brokers without data follow the log from its first record, or begin with the snapshot where that record is gone. */
export async function importIntoStreams(
  cluster: Pick<Cluster, 'snapshots'>,
  log: PartitionLog,
  source: PartitionSource,
): Promise<void> {
  const start = logStartAt(source.firstPosition);
  if (start.position > 0) {
    const snapshots = await cluster.snapshots(log.partitionId);
    await snapshots.write(start, source.checkpoint());
  }
  await importRecords(log, source, start);
}

/** @param start of the log, which is empty */
export async function importRecords(
  log: PartitionLog,
  source: PartitionSource,
  start: LogCursor,
): Promise<void> {
  const { partitionId } = log;
  const leader = { nodeId: source.brokerId, member: 'restore', version: COMPATIBLE_VERSION };
  const leadership = await log.lead(start, leader, LEAD_TIMEOUT_MS);
  if (leadership.kind !== 'leading') {
    throw new LogError(
      'FENCED',
      `The log of partition ${partitionId} cannot be written: ${leadership.kind}.`,
    );
  }
  const appended = await appendAll(leadership.writer, decodeLog(source.records()));
  await leadership.writer.close();
  // Without records, the checkpoint has everything.
  const position = Math.max(appended, start.position);
  if (position < source.lastPosition) {
    throw new Error(
      `The copy of the log of partition ${partitionId} ends at ${position}, not at ${source.lastPosition}.`,
    );
  }
}
