/**
 * Which entries of a stream count, as every reader must see it.
 *
 * A deposed leader may have had `MAX_STREAM_APPENDS_IN_FLIGHT` entries on the way. Those that still match land behind the
 * initial entry of the next epoch, within as many entries; they are passed over, and were never confirmed as part of the log.
 * Everything else continues the chain, or the log is damaged.
 */
import { NO_BYTES } from '@grevy/protocol';
import type { DecodedBatch } from '../batch-format.js';
import { chainBreak, followedBatch } from '../chain-position.js';
import type { StreamEntry } from '../entry-stream.js';
import { MAX_STREAM_APPENDS_IN_FLIGHT } from '../limits.js';
import { LogError } from '../log-error.js';
import type { FollowedBatch, LogCursor } from '../partition-log.js';
import { decodeInitialEntry } from './initial-entry.js';
import { damagedEntry, decodeEntry } from './stream-batch.js';

export class StreamChain {
  #cursor: LogCursor;
  #nextEntry: number;
  /** Up to here late writes may stand. A cursor inside of an epoch does not tell where that began: not after it. */
  #lateUntil: number;

  constructor(
    private readonly partitionId: number,
    from: LogCursor,
  ) {
    this.#cursor = from;
    this.#nextEntry = from.entry + 1;
    this.#lateUntil = from.entry + MAX_STREAM_APPENDS_IN_FLIGHT;
  }

  /** Behind the last batch that counts. */
  get cursor(): LogCursor {
    return this.#cursor;
  }

  get nextEntry(): number {
    return this.#nextEntry;
  }

  /**
   * Takes the next entry.
   * @returns the batch, or undefined when it does not count
   * @throws {LogError} TRIMMED, CORRUPT, NEWER_FORMAT
   */
  accept({ entry, bytes }: StreamEntry): FollowedBatch | undefined {
    this.refuseGap(entry);
    const batch = decodeEntry(this.partitionId, entry, bytes);
    this.#nextEntry = entry + 1;
    if (batch.epoch < this.#cursor.epoch && entry <= this.#lateUntil) return undefined;
    const problem = this.#problemOf(batch);
    if (problem !== undefined) throw damagedEntry(this.partitionId, entry, problem);
    const followed = followedBatch(batch, entry);
    const leader = batch.recordCount === 0 ? decodeInitialEntry(batch.payload) : undefined;
    if (leader !== undefined) this.#lateUntil = entry + MAX_STREAM_APPENDS_IN_FLIGHT;
    this.#cursor = followed.cursor;
    return leader === undefined ? followed : { ...followed, payload: NO_BYTES, leader };
  }

  /**
   * Entries have no gaps, except where the beginning of the log was compacted.
   * @throws {LogError} TRIMMED when the stream goes on with a later entry than the next one
   */
  refuseGap(entry: number): void {
    if (entry <= this.#nextEntry) return;
    throw new LogError(
      'TRIMMED',
      `Entry ${this.#nextEntry} is no longer in the log; it begins at entry ${entry}. Begin with a newer snapshot.`,
    );
  }

  #problemOf(batch: DecodedBatch): string | undefined {
    const { position, epoch, batchNumber, hash } = this.#cursor;
    if (batch.epoch > epoch && batch.recordCount > 0) {
      return `epoch ${batch.epoch} begins without an initial entry after epoch ${epoch}`;
    }
    const chain = {
      partitionId: this.partitionId,
      nextBatchNumber: batchNumber + 1,
      nextPosition: position + 1,
      hash,
      epoch,
    };
    return chainBreak(chain, batch);
  }
}
