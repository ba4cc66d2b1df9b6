/**
 * The writer of a local log. It checks that each append continues the log, commits the waiting appends in groups, and settles
 * them in order.
 *
 * Invariants:
 *  1. After a group has failed, all waiting and later appends fail with the same error.
 *  2. After the writer is fenced, no waiting or later append is written.
 */
import { invariant, NO_BYTES, type Runtime } from '@grevy/protocol';
import { BATCH_HEADER_BYTES } from './batch-format.js';
import { MAX_APPENDS_IN_FLIGHT, MAX_GROUP_BATCHES, MAX_GROUP_BYTES } from './limits.js';
import { ioError, LogError } from './log-error.js';
import type { AppendOutcome, AppendRequest, LogWriter } from './partition-log.js';

export interface PendingAppend {
  readonly recordCount: number;
  readonly payload: Uint8Array;
  readonly resolve: (outcome: AppendOutcome) => void;
  readonly reject: (error: Error) => void;
}

export interface GroupCommitOptions {
  readonly epoch: number;
  /** The position of the first record that the writer will append. */
  readonly nextPosition: number;
  readonly maxPayloadBytes: number;
  readonly runtime: Runtime;
  /** Makes a prefix of the group durable, and returns its length, which is at least one. */
  readonly commit: (group: readonly PendingAppend[], epoch: number) => Promise<number>;
}

export class GroupCommitWriter implements LogWriter {
  readonly isSerial = true;
  readonly #options: GroupCommitOptions;
  #waiting: PendingAppend[] = [];
  #nextPosition: number;
  #draining: Promise<void> | undefined;
  #committingSince: number | undefined;
  #closing: Promise<void> | undefined;
  #failure: Error | undefined;
  #isHeld = false;
  #isFenced = false;

  constructor(options: GroupCommitOptions) {
    this.#options = options;
    this.#nextPosition = options.nextPosition;
  }

  get epoch(): number {
    return this.#options.epoch;
  }

  get stalledSince(): number | undefined {
    return this.#committingSince;
  }

  append(request: AppendRequest): Promise<AppendOutcome> {
    const refusal = this.#refusal(request);
    if (refusal !== undefined) return Promise.reject(refusal);
    if (this.#isFenced) return Promise.resolve('fenced');
    this.#nextPosition += request.recordCount;
    return this.#enqueue(request.recordCount, request.payload);
  }

  /** Appends a batch without records. Its presence in the log proves that all earlier batches were durable. */
  appendEmptyBatch(): Promise<AppendOutcome> {
    return this.#enqueue(0, NO_BYTES);
  }

  /** Writes a closing entry after the waiting appends. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Resolves when the current write has ended. Further appends wait until `resume` or `fence`. */
  async hold(): Promise<void> {
    this.#isHeld = true;
    await this.#draining;
  }

  resume(): void {
    this.#isHeld = false;
    if (this.#waiting.length > 0) this.#draining ??= this.#drain();
  }

  /** Fences this writer because another writer has taken over. No write may be in progress. */
  fence(): void {
    invariant(this.#committingSince === undefined, 'A writer must not be fenced during a write');
    this.#isFenced = true;
    for (const append of this.#waiting.splice(0)) append.resolve('fenced');
  }

  async #close(): Promise<void> {
    // A failed log gets no closing entry. Its error has already been reported to the appends.
    if (this.#failure === undefined && !this.#isFenced) await this.appendEmptyBatch().catch(() => undefined);
    await this.#draining;
  }

  #refusal({ firstPosition, recordCount, payload }: AppendRequest): Error | undefined {
    const { maxPayloadBytes } = this.#options;
    if (this.#closing !== undefined) return new LogError('CLOSED', 'The log is closed.');
    if (this.#failure !== undefined) return this.#failure;
    if (payload.length > maxPayloadBytes) {
      return new LogError(
        'TOO_LARGE',
        `A batch may have at most ${maxPayloadBytes} bytes of records, this one has ${payload.length}.`,
      );
    }
    if (this.#isFenced) return undefined;
    if (recordCount < 1 || firstPosition !== this.#nextPosition) {
      return new LogError(
        'OUT_OF_ORDER',
        `A batch of ${recordCount} records at position ${firstPosition} does not continue the log, whose next position is ${this.#nextPosition}.`,
      );
    }
    if (this.#waiting.length >= MAX_APPENDS_IN_FLIGHT) {
      return new LogError(
        'TOO_MANY_IN_FLIGHT',
        `${MAX_APPENDS_IN_FLIGHT} batches already wait for the disk.`,
      );
    }
    return undefined;
  }

  #enqueue(recordCount: number, payload: Uint8Array): Promise<AppendOutcome> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ recordCount, payload, resolve, reject });
      if (!this.#isHeld) this.#draining ??= this.#drain();
    });
  }

  async #drain(): Promise<void> {
    // The first write is deferred, so that all appends of this turn of the event loop are synced to disk together.
    await Promise.resolve();
    const { commit, epoch, runtime } = this.#options;
    while (this.#waiting.length > 0 && !this.#isHeld) {
      this.#committingSince = runtime.monotonicMs();
      try {
        invariant(!this.#isFenced && this.#failure === undefined, 'A fenced or failed writer must not write');
        const group = this.#nextGroup();
        const count = await commit(group, epoch);
        invariant(count >= 1 && count <= group.length, 'A commit must cover a part of its group');
        for (const append of this.#waiting.splice(0, count)) append.resolve('durable');
      } catch (error) {
        this.#failure = ioError('writing the log', error);
        for (const append of this.#waiting.splice(0)) append.reject(this.#failure);
      }
    }
    this.#committingSince = undefined;
    this.#draining = undefined;
  }

  #nextGroup(): readonly PendingAppend[] {
    let byteLength = 0;
    let count = 0;
    for (const { payload } of this.#waiting.slice(0, MAX_GROUP_BATCHES)) {
      byteLength += BATCH_HEADER_BYTES + payload.length;
      if (count > 0 && byteLength > MAX_GROUP_BYTES) break;
      count += 1;
    }
    return this.#waiting.slice(0, count);
  }
}
