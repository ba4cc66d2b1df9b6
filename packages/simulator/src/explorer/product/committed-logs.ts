/** Collects all records that the partitions commit. They are read as they are written, because the logs get compacted. */
import type { ReplayedBatch } from '@grevy/broker';
import { LOG_START } from '@grevy/log';
import { decodeStoredRecords, expandDocuments, JobVariableReader, type AnyRecord } from '@grevy/protocol';
import type { ObservedLog } from '../../observed-log.js';

export class CommittedLogs {
  /** The records of all partitions, in log order within each partition. */
  readonly records: AnyRecord[] = [];
  readonly #batches = new Map<number, ReplayedBatch[]>();
  readonly #positions = new Map<number, number>();

  /** @param onRecord gets each record as the read model does, so a document of variables is one record */
  constructor(private readonly onRecord: (record: AnyRecord) => void) {}

  batchesOf(partitionId: number): readonly ReplayedBatch[] {
    return this.#batches.get(partitionId) ?? [];
  }

  /** Returns the position of the last record that has been read from a partition. */
  positionOf(partitionId: number): number {
    return this.#positions.get(partitionId) ?? 0;
  }

  async follow(log: ObservedLog): Promise<void> {
    const batches: ReplayedBatch[] = [];
    const jobVariables = new JobVariableReader();
    this.#batches.set(log.partitionId, batches);
    for await (const batch of log.follow(LOG_START, new AbortController().signal)) {
      // A leader's initial entry has no records.
      if (batch.payload.length === 0) continue;
      batches.push(batch);
      this.#positions.set(log.partitionId, batch.lastPosition);
      for (const stored of decodeStoredRecords(batch.payload)) {
        const record = jobVariables.fromStored(stored);
        this.records.push(...expandDocuments([record]));
        this.onRecord(record);
      }
    }
  }
}
