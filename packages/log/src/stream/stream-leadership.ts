/**
 * How a broker becomes the leader of a replicated log: by the log itself, without a lease.
 *
 *  1. The mark of the next epoch goes behind everything that is on the log. Who wrote it there leads.
 *  2. Batches without records follow, one at a time, until the log is `MAX_STREAM_APPENDS_IN_FLIGHT` entries longer than the
 *     deposed leader knew it. What it still had on its way expects an entry before that end, so none of it can match later.
 *
 * An expected sequence number alone would not fence it: behind an entry of its own that was lost or refused, its later
 * ones match again. Step 2 is left out behind a leader that has handed over: nothing of it is on its way.
 */
import { NO_BYTES } from '@grevy/protocol';
import { MAX_STREAM_APPENDS_IN_FLIGHT } from '../limits.js';
import type { HandOver, LeaderInfo, Leadership, LogCursor } from '../partition-log.js';
import { encodeMark } from './mark.js';
import type { StreamAccess } from './stream-access.js';
import { damagedEntry, decodeEntry, nextBatch, sameBytes, type StreamBatch } from './stream-batch.js';
import { lastCounted } from './stream-search.js';

export type TakeOver =
  { readonly kind: 'leading'; readonly at: LogCursor } | Exclude<Leadership, { readonly kind: 'leading' }>;

type LoneAppend =
  | { readonly kind: 'stored'; readonly cursor: LogCursor }
  /** Somebody else has written a batch there that counts. */
  | { readonly kind: 'outrun'; readonly entry: number; readonly epoch: number; readonly last: number }
  | { readonly kind: 'given-up'; readonly reason: string };

interface Attempt {
  readonly at: LogCursor;
  readonly mark: StreamBatch;
}

export class StreamLeadership {
  /** Its mark may still reach the log: the next attempt from the same place sends the same bytes, and knows them again. */
  #attempt: Attempt | undefined;

  constructor(private readonly access: StreamAccess) {}

  /** @throws {LogError} CORRUPT, LOST, CLOSED */
  async take(at: LogCursor, leader: LeaderInfo, timeoutMs: number, handedOver?: HandOver): Promise<TakeOver> {
    const { runtime, closed } = this.access;
    const deadlineMs = runtime.monotonicMs() + timeoutMs;
    const inTime = () => runtime.monotonicMs() < deadlineMs && !closed.aborted;
    const proof = await this.access.prove(at, inTime);
    this.access.refuseClosed();
    if (proof === 'given-up') return { kind: 'unavailable', reason: 'the stream does not answer' };
    if (proof !== 'there' && proof.entry > at.entry + 1) return { kind: 'behind', lastEntry: proof.entry };

    const marked = await this.#append(this.#markAt(at, leader), at, inTime);
    if (marked.kind === 'given-up') return { kind: 'unavailable', reason: marked.reason };
    if (marked.kind === 'outrun') {
      const last = await lastCounted(this.access, marked.entry, marked.last);
      return { kind: 'behind', lastEntry: last?.entry ?? marked.entry };
    }
    this.#attempt = undefined;
    const isClear = handedOver?.epoch === at.epoch && handedOver.entry === at.entry;
    return isClear ? { kind: 'leading', at: marked.cursor } : this.#clear(marked.cursor);
  }

  #markAt(at: LogCursor, leader: LeaderInfo): StreamBatch {
    const before = this.#attempt;
    if (before?.at.entry === at.entry && sameBytes(before.at.hash, at.hash)) return before.mark;
    const number = Math.floor(this.access.runtime.random() * Number.MAX_SAFE_INTEGER);
    const mark = nextBatch(this.access.partitionId, at, at.epoch + 1, 0, encodeMark(leader, number));
    this.#attempt = { at, mark };
    return mark;
  }

  async #clear(mark: LogCursor): Promise<TakeOver> {
    const { partitionId, closed } = this.access;
    const lastLate = mark.entry - 1 + MAX_STREAM_APPENDS_IN_FLIGHT;
    let at = mark;
    while (at.entry < lastLate) {
      const batch = nextBatch(partitionId, at, mark.epoch, 0, NO_BYTES);
      const cleared = await this.#append(batch, at, () => !closed.aborted);
      this.access.refuseClosed();
      if (cleared.kind === 'given-up') return { kind: 'unavailable', reason: cleared.reason };
      if (cleared.kind === 'outrun') {
        if (cleared.epoch > mark.epoch) return { kind: 'fenced' };
        throw damagedEntry(partitionId, cleared.entry, `two leaders have written in epoch ${mark.epoch}`);
      }
      at = cleared.cursor;
    }
    return { kind: 'leading', at };
  }

  /** Appends a batch behind `at`, and behind the late writes of deposed leaders that stand there. */
  async #append({ bytes, cursor }: StreamBatch, at: LogCursor, goesOn: () => boolean): Promise<LoneAppend> {
    for (let entry = at.entry + 1; ; entry += 1) {
      const settled = await this.access.settle(bytes, entry - 1, goesOn);
      if (settled.kind === 'given-up') return settled;
      if (settled.kind === 'stored') return { kind: 'stored', cursor: { ...cursor, entry } };
      const { epoch } = decodeEntry(this.access.partitionId, entry, settled.bytes);
      if (epoch >= at.epoch) return { kind: 'outrun', entry, epoch, last: settled.last };
    }
  }
}
