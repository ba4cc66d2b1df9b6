/** A log that lives in memory: for a server started without a data directory, and for tests. */
import type { Runtime } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CHAIN_HASH_BYTES } from './batch-format.js';
import { LOG_START } from './chain-position.js';
import type { PendingAppend } from './group-commit-writer.js';
import { MAX_BATCH_PAYLOAD_BYTES, MAX_MEMORY_LOG_BYTES } from './limits.js';
import { LocalLeadership, lostBefore } from './local-leadership.js';
import { LogError } from './log-error.js';
import { LogProgress } from './log-progress.js';
import type { FollowedBatch, Leadership, LogCursor, PartitionLog } from './partition-log.js';

/** The settings that users can configure. */
export interface VolatileLogSettings {
  /** The maximum bytes of records that the log keeps. The default is 1 GiB. */
  readonly maxBytes?: number;
}

export interface VolatileLogOptions extends VolatileLogSettings {
  readonly partitionId: number;
  readonly runtime?: Runtime;
}

/**
 * An in-memory log of limited size. Its user must compact it like a log on disk. When it is full, it stops as a log on a full
 * disk does.
 */
export class VolatileLog implements PartitionLog {
  readonly partitionId: number;
  readonly maxBytes: number;
  /**
   * A random number that identifies this log. Cursors contain it and the batch number instead of a hash, so that a cursor from
   * another log is never accepted.
   */
  readonly #identity: number;
  readonly #progress = new LogProgress();
  readonly #leadership: LocalLeadership;
  /** Number of the batch before the first one that is kept. */
  #compacted = 0;
  #batches: FollowedBatch[] = [];
  #end: LogCursor = LOG_START;
  #byteLength = 0;
  #closing: Promise<void> | undefined;

  constructor({
    partitionId,
    maxBytes = MAX_MEMORY_LOG_BYTES,
    runtime = SYSTEM_RUNTIME,
  }: VolatileLogOptions) {
    this.partitionId = partitionId;
    this.maxBytes = maxBytes;
    this.#identity = runtime.random();
    this.#leadership = new LocalLeadership({
      end: () => this.#end,
      maxPayloadBytes: MAX_BATCH_PAYLOAD_BYTES,
      runtime,
      commit: async ([first], epoch) => {
        if (first === undefined) return 0;
        this.#add(first, epoch);
        this.#progress.advance();
        return 1;
      },
    });
  }

  /** The position of the oldest kept record, or the next position if the log has no records. */
  get firstPosition(): number {
    return this.#batches[0]?.firstPosition ?? this.#end.position + 1;
  }

  /** The bytes of records that the log currently keeps. */
  get byteLength(): number {
    return this.#byteLength;
  }

  /** The cursor after the last batch. */
  get end(): LogCursor {
    return this.#end;
  }

  async *follow(from: LogCursor, signal: AbortSignal): AsyncGenerator<FollowedBatch> {
    let at = from;
    while (!signal.aborted) {
      this.#refuseClosed();
      this.#refuseForeign(at);
      if (at.batchNumber < this.#compacted) throw this.#trimmed(at.position + 1);
      const batch = this.#batches[at.batchNumber - this.#compacted];
      if (batch === undefined) {
        await this.#progress.next(signal);
      } else {
        at = batch.cursor;
        yield batch;
      }
    }
  }

  async find(position: number | 'start'): Promise<LogCursor> {
    this.#refuseClosed();
    if (position !== 'start' && position < this.firstPosition) throw this.#trimmed(position);
    const first = this.#batches[0];
    if (first === undefined) return this.#end;
    const index =
      position === 'start' ? 0 : this.#batches.findIndex(({ lastPosition }) => lastPosition >= position);
    if (index === -1) return this.#end;
    const before = this.#batches[index - 1];
    return before?.cursor ?? this.#cursor(first.batchNumber - 1, first.firstPosition - 1, first.epoch);
  }

  async lead(at: LogCursor): Promise<Leadership> {
    this.#refuseClosed();
    return this.#leadership.lead(at);
  }

  async compactBefore(position: number): Promise<void> {
    const kept = this.#batches.findIndex(({ lastPosition }) => lastPosition >= position);
    const compacted = this.#batches.splice(0, kept === -1 ? this.#batches.length : kept);
    this.#compacted += compacted.length;
    for (const { payload } of compacted) this.#byteLength -= payload.length;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#progress.advance();
    await this.#leadership.close();
    this.#batches = [];
  }

  #add({ recordCount, payload }: PendingAppend, epoch: number): void {
    if (this.#byteLength + payload.length > this.maxBytes) {
      const message = `The log in memory is full: it holds at most ${this.maxBytes} bytes. Start with a data directory.`;
      throw new LogError('DISK_FULL', message);
    }
    const { batchNumber, position } = this.#end;
    const lastPosition = position + recordCount;
    const cursor = this.#cursor(batchNumber + 1, lastPosition, epoch);
    this.#batches.push({
      firstPosition: position + 1,
      lastPosition,
      epoch,
      batchNumber: cursor.batchNumber,
      payload: payload.slice(),
      cursor,
    });
    this.#byteLength += payload.length;
    this.#end = cursor;
  }

  #cursor(batchNumber: number, position: number, epoch: number): LogCursor {
    return { position, epoch, batchNumber, hash: this.#hashOf(batchNumber), entry: batchNumber };
  }

  #hashOf(batchNumber: number): Uint8Array {
    if (batchNumber === 0) return LOG_START.hash;
    const hash = Buffer.alloc(CHAIN_HASH_BYTES);
    hash.writeDoubleBE(this.#identity, 0);
    hash.writeDoubleBE(batchNumber, 8);
    return hash;
  }

  #refuseClosed(): void {
    if (this.#closing !== undefined) throw new LogError('CLOSED', 'The log is closed.');
  }

  #refuseForeign(cursor: LogCursor): void {
    const { batchNumber, hash } = cursor;
    const isKnown = batchNumber <= this.#end.batchNumber;
    if (!isKnown || Buffer.compare(hash, this.#hashOf(batchNumber)) !== 0)
      throw lostBefore(cursor, this.#end);
  }

  #trimmed(position: number): LogError {
    return new LogError(
      'TRIMMED',
      `Position ${position} is no longer in the log; it begins at position ${this.firstPosition}.`,
    );
  }
}
