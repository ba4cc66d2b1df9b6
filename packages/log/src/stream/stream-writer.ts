/**
 * The leader's side of a replicated log: appends that overtake their answers, and the settling of those without one.
 *
 * | state | what happens |
 * |---|---|
 * | flowing | appends are sent ahead, each expecting the one before it |
 * | settling | one was refused or had no answer: nothing is sent until nothing is on its way |
 * | probing | the oldest unconfirmed one is sent again, alone, until its fate is known; then it flows again |
 * | fenced | another leader is there: nothing that was not confirmed is on the log, or ever will be |
 *
 * Invariants:
 *  1. Appends resolve in order. One that is stored behind an unconfirmed one proves nothing yet.
 *  2. From the oldest unconfirmed one on, at most `MAX_STREAM_APPENDS_IN_FLIGHT` were ever sent: the next leader's fence
 *     rests on it.
 *  3. A pause of the stream fails no append: the writer goes on asking until it is closed.
 */
import {
  CLOSE_TIMEOUT_MS,
  MAX_APPENDS_IN_FLIGHT,
  MAX_STREAM_APPENDS_IN_FLIGHT,
  PUBLISH_TIMEOUT_MS,
} from '../limits.js';
import { LogError } from '../log-error.js';
import type {
  AppendOutcome,
  AppendRequest,
  LeadershipTransfer,
  LogCursor,
  LogWriter,
} from '../partition-log.js';
import { pause } from './backoff.js';
import type { StreamAccess } from './stream-access.js';
import { damagedEntry, decodeEntry, nextBatch } from './stream-batch.js';

interface PendingAppend {
  readonly bytes: Uint8Array;
  /** Behind it. */
  readonly cursor: LogCursor;
  isSent: boolean;
  isStored: boolean;
  readonly resolve: (outcome: AppendOutcome) => void;
  readonly reject: (error: unknown) => void;
}

export class StreamWriter implements LogWriter {
  readonly isSerial = false;
  readonly epoch: number;
  #state: 'flowing' | 'settling' | 'probing' | 'fenced' = 'flowing';
  /** Unconfirmed, the oldest first. */
  #pending: PendingAppend[] = [];
  #onTheWay = 0;
  /** Behind the last append. */
  #end: LogCursor;
  #confirmed: LogCursor | undefined;
  #progressMs = 0;
  #failure: unknown;
  #closing: Promise<void> | undefined;
  #drained: (() => void) | undefined;

  /** @param at behind the last batch of its failover */
  constructor(
    private readonly access: StreamAccess,
    at: LogCursor,
    private readonly maxPayloadBytes: number,
  ) {
    this.epoch = at.epoch;
    this.#end = at;
  }

  get stalledSince(): number | undefined {
    return this.#pending.length === 0 ? undefined : this.#progressMs;
  }

  get confirmed(): LogCursor | undefined {
    return this.#confirmed;
  }

  get leadershipTransfer(): LeadershipTransfer | undefined {
    const isWhole = this.#pending.length === 0 && this.#failure === undefined && this.#state !== 'fenced';
    return this.#closing !== undefined && isWhole ? { epoch: this.epoch, entry: this.#end.entry } : undefined;
  }

  async append(request: AppendRequest): Promise<AppendOutcome> {
    this.#refuse(request);
    if (this.#state === 'fenced') return 'fenced';
    this.#refuseOutOfOrder(request);
    const { partitionId, runtime } = this.access;
    const { bytes, cursor } = nextBatch(
      partitionId,
      this.#end,
      this.epoch,
      request.recordCount,
      request.payload,
    );
    this.#end = cursor;
    if (this.#pending.length === 0) this.#progressMs = runtime.monotonicMs();
    return new Promise((resolve, reject) => {
      this.#pending.push({ bytes, cursor, isSent: false, isStored: false, resolve, reject });
      this.#sendAhead();
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#pending.length === 0) return;
    const drained = new Promise<void>((resolve) => {
      this.#drained = resolve;
    });
    await Promise.race([drained, pause(this.access.runtime, CLOSE_TIMEOUT_MS)]);
    this.#fail(new LogError('CLOSED', 'The log was closed before the stream had confirmed the append.'));
  }

  #refuse({ payload }: AppendRequest): void {
    if (this.#closing !== undefined) throw new LogError('CLOSED', 'The log is closed.');
    if (this.#failure !== undefined) throw this.#failure;
    if (payload.length <= this.maxPayloadBytes) return;
    throw new LogError(
      'TOO_LARGE',
      `A batch may have at most ${this.maxPayloadBytes} bytes of records, this one has ${payload.length}.`,
    );
  }

  #refuseOutOfOrder({ firstPosition, recordCount }: AppendRequest): void {
    const nextPosition = this.#end.position + 1;
    if (recordCount < 1 || firstPosition !== nextPosition) {
      throw new LogError(
        'OUT_OF_ORDER',
        `A batch of ${recordCount} records at position ${firstPosition} does not continue the log, whose next position is ${nextPosition}.`,
      );
    }
    if (this.#pending.length >= MAX_APPENDS_IN_FLIGHT) {
      throw new LogError('TOO_MANY_IN_FLIGHT', `${MAX_APPENDS_IN_FLIGHT} batches already wait for the log.`);
    }
  }

  #sendAhead(): void {
    if (this.#state !== 'flowing') return;
    for (const append of this.#pending.slice(0, MAX_STREAM_APPENDS_IN_FLIGHT)) {
      if (!append.isSent) void this.#send(append);
    }
  }

  async #send(append: PendingAppend): Promise<void> {
    append.isSent = true;
    this.#onTheWay += 1;
    const answer = await this.access.stream.publish(
      append.bytes,
      append.cursor.entry - 1,
      PUBLISH_TIMEOUT_MS,
    );
    this.#onTheWay -= 1;
    if (answer.kind === 'stored') append.isStored = true;
    else if (this.#state === 'flowing') this.#state = 'settling';
    this.#release();
    if (this.#state === 'flowing') this.#sendAhead();
    if (this.#state === 'settling' && this.#onTheWay === 0) await this.#probe();
  }

  #release(): void {
    while (this.#pending[0]?.isStored === true) {
      this.#confirmed = this.#pending[0].cursor;
      this.#pending.shift()?.resolve('durable');
      this.#progressMs = this.access.runtime.monotonicMs();
    }
    if (this.#pending.length === 0) this.#drained?.();
  }

  async #probe(): Promise<void> {
    this.#state = 'probing';
    try {
      while (await this.#probeOldest());
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @returns whether there is more to ask */
  async #probeOldest(): Promise<boolean> {
    const oldest = this.#pending[0];
    if (oldest === undefined) return this.#flow();
    const { entry } = oldest.cursor;
    const settled = await this.access.settle(oldest.bytes, entry - 1, () => this.#failure === undefined);
    if (settled.kind === 'given-up') return false;
    if (settled.kind === 'stored') {
      oldest.isStored = true;
      this.#release();
      // Where this one was missing until now, none can stand behind it.
      return settled.isNew ? this.#flow() : true;
    }
    const { partitionId } = this.access;
    const { epoch } = decodeEntry(partitionId, entry, settled.bytes);
    if (epoch <= this.epoch) {
      throw damagedEntry(
        partitionId,
        entry,
        `epoch ${epoch} has written behind the initial entry of ${this.epoch}`,
      );
    }
    this.#state = 'fenced';
    for (const { resolve } of this.#pending.splice(0)) resolve('fenced');
    this.#drained?.();
    return false;
  }

  #flow(): false {
    this.#state = 'flowing';
    for (const append of this.#pending) append.isSent = append.isStored;
    this.#sendAhead();
    return false;
  }

  /** Nothing more is sent. What is still unconfirmed may be on the log. */
  #fail(error: unknown): void {
    this.#failure ??= error;
    this.#drained?.();
    for (const { reject } of this.#pending.splice(0)) reject(error);
  }
}
