/**
 * The leader's side of a replicated log. It pipelines appends, and finds out what became of an append that got no response.
 *
 * | state | what the writer does |
 * |---|---|
 * | flowing | It sends appends without waiting. The stream stores each one only at the expected entry number. |
 * | settling | An append was rejected or timed out. The writer sends nothing until all requests in flight have ended. |
 * | probing | It resends only the oldest unconfirmed append until the outcome is known, and then returns to flowing. |
 * | fenced | Another broker leads. No unconfirmed append is part of the log, and none ever will be. |
 *
 * Invariants:
 *  1. Appends resolve in order. A stored append is confirmed only after all earlier ones, because the entry before it may be
 *     that of a new leader.
 *  2. No append is sent more than `MAX_STREAM_APPENDS_IN_FLIGHT` entries beyond the last confirmed one. The next leader's
 *     fencing relies on that bound.
 *  3. A probe is the only request in flight.
 *  4. An unavailable stream fails no append: the writer retries until it is closed.
 */
import { invariant } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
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
import type { StreamAccess } from './stream-access.js';
import { damagedEntry, decodeEntry, nextBatch } from './stream-batch.js';

interface PendingAppend {
  readonly bytes: Uint8Array;
  /** The end of the log once this append is stored. */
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
  /** The unconfirmed appends, oldest first. */
  #pending: PendingAppend[] = [];
  #inFlight = 0;
  /** The end of the log once all pending appends are stored. */
  #end: LogCursor;
  #confirmed: LogCursor | undefined;
  #progressMs = 0;
  #failure: unknown;
  #closing: Promise<void> | undefined;
  #drained: (() => void) | undefined;

  /**
   * Creates the writer of a new leader.
   * @param start the end of the log, after the entries that this leader has written to fence off its predecessor
   */
  constructor(
    private readonly access: StreamAccess,
    private readonly start: LogCursor,
    private readonly maxPayloadBytes: number,
  ) {
    this.epoch = start.epoch;
    this.#end = start;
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

  get #confirmedEntry(): number {
    return (this.#confirmed ?? this.start).entry;
  }

  async #close(): Promise<void> {
    if (this.#pending.length === 0) return;
    const drained = new Promise<void>((resolve) => {
      this.#drained = resolve;
    });
    await Promise.race([drained, sleep(this.access.runtime, CLOSE_TIMEOUT_MS)]);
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
      if (!append.isSent) this.#send(append).catch((error: unknown) => this.#fail(error));
    }
  }

  async #send(append: PendingAppend): Promise<void> {
    invariant(
      append.cursor.entry - this.#confirmedEntry <= MAX_STREAM_APPENDS_IN_FLIGHT,
      'An append must stay within the entries that the next leader fences',
    );
    append.isSent = true;
    this.#inFlight += 1;
    const answer = await this.access.stream.publish(
      append.bytes,
      append.cursor.entry - 1,
      PUBLISH_TIMEOUT_MS,
    );
    this.#inFlight -= 1;
    if (answer.kind === 'stored') append.isStored = true;
    else if (this.#state === 'flowing') this.#state = 'settling';
    this.#release();
    if (this.#state === 'flowing') this.#sendAhead();
    if (this.#state === 'settling' && this.#inFlight === 0) await this.#probe();
  }

  #release(): void {
    while (this.#pending[0]?.isStored === true) {
      const { bytes, cursor } = this.#pending[0];
      invariant(cursor.entry === this.#confirmedEntry + 1, 'Appends must be confirmed in order');
      this.#confirmed = cursor;
      this.access.announce({ entry: cursor.entry, bytes });
      this.#pending.shift()?.resolve('durable');
      this.#progressMs = this.access.runtime.monotonicMs();
    }
    if (this.#pending.length === 0) this.#drained?.();
  }

  async #probe(): Promise<void> {
    this.#state = 'probing';
    while (await this.#probeOldest());
  }

  /**
   * Resends the oldest unconfirmed append until its outcome is known.
   * @returns whether the next append has to be probed as well
   */
  async #probeOldest(): Promise<boolean> {
    invariant(this.#inFlight === 0, 'A probe must be the only request in flight');
    const oldest = this.#pending[0];
    if (oldest === undefined) return this.#flow();
    const { entry } = oldest.cursor;
    const settled = await this.access.settle(oldest.bytes, entry - 1, () => this.#failure === undefined);
    if (settled.kind === 'given-up') return false;
    if (settled.kind === 'stored') {
      oldest.isStored = true;
      this.#release();
      // `isNew` means that the resend has stored the append, so its first attempt had failed. In that case the stream has
      // rejected all later appends too, because it accepts entries only in order. They can therefore all be sent again without
      // probing each one.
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

  /** Stops the writer for good. The appends that it rejects may be on the log all the same. */
  #fail(error: unknown): void {
    this.#failure ??= error;
    this.#drained?.();
    for (const { reject } of this.#pending.splice(0)) reject(error);
  }
}
