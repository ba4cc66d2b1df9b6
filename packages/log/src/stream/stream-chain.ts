/**
 * Decides which entries of a stream belong to the log. All readers apply this same rule.
 *
 * A deposed leader may have had `MAX_STREAM_APPENDS_IN_FLIGHT` appends in flight. If their expected entry numbers still match,
 * they are stored within that many entries after the next epoch's initial entry. These late writes were never confirmed, and are
 * skipped. Every other entry must continue the chain, or the log is corrupt.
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
  /**
   * The last entry number at which a late write of a deposed leader may appear. Such writes can only follow shortly after the
   * start of a new epoch. When reading begins, it is assumed that an epoch has just started, because the real start is unknown.
   */
  #lateUntil: number;

  constructor(
    private readonly partitionId: number,
    from: LogCursor,
  ) {
    this.#cursor = from;
    this.#nextEntry = from.entry + 1;
    this.#lateUntil = from.entry + MAX_STREAM_APPENDS_IN_FLIGHT;
  }

  /** The cursor after the last batch that belongs to the log. */
  get cursor(): LogCursor {
    return this.#cursor;
  }

  get nextEntry(): number {
    return this.#nextEntry;
  }

  /**
   * Processes the next entry.
   * @returns the batch, or undefined if the entry is a late write of a deposed leader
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
   * Checks that no entry was skipped. Entry numbers have a gap only where the start of the log was compacted.
   * @throws {LogError} TRIMMED if `entry` is later than the expected next entry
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
