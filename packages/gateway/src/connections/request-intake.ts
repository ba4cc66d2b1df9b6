/**
 * Limits how long a request may take to arrive, and how much memory all requests hold until their streams close. A request that
 * exceeds a limit is reset with ENHANCE_YOUR_CALM, which gRPC clients report as RESOURCE_EXHAUSTED.
 */
import { ErrorCode } from '@grevy/http2';
import type { Runtime, Timer } from '@grevy/protocol';
import { type ByteBudget, type RequestSlot, RequestSlots } from '@grevy/runtime/memory';
import type { CallStream } from '../grpc/call-stream.js';
import { OPEN_CALLS_HEAP_SHARE, REQUEST_SWEEP_INTERVAL_MS } from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import { NOWHERE, Roster } from './roster.js';

/** A request that has not come in completely. */
export interface IncompleteRequest {
  readonly stream: CallStream;
  readonly startMs: number;
  place: number;
}

export class RequestIntake {
  readonly #incomplete = new Roster<IncompleteRequest>();
  readonly #slots = RequestSlots.ofHeap(OPEN_CALLS_HEAP_SHARE);
  readonly #tooMany: RefusalLog;
  readonly #tooSlow: RefusalLog;
  readonly #tooMuch: RefusalLog;
  /** The timer that resets requests that take too long to arrive. It runs only while a request is incomplete. */
  #sweeper: Timer | undefined;

  constructor(
    private readonly requestBytes: ByteBudget,
    private readonly receiveTimeoutMs: number,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#tooMany = new RefusalLog(
      logger,
      'A request was reset: open calls take too much of the heap',
      runtime,
    );
    this.#tooSlow = new RefusalLog(
      logger,
      'A request was reset: it did not come in completely in time',
      runtime,
    );
    this.#tooMuch = new RefusalLog(
      logger,
      'A request was reset: all requests together hold too many bytes',
      runtime,
    );
  }

  close(): void {
    this.#sweeper?.cancel();
  }

  /** Counts the memory of a new stream until its slot is released. If there is no capacity, the stream is reset. */
  slotFor(stream: CallStream): RequestSlot | undefined {
    const evict = (): void => {
      this.#tooMany.refused({ maxBytes: this.#slots.maxBytes });
      stream.reset(ErrorCode.ENHANCE_YOUR_CALM);
    };
    const slot = this.#slots.take(stream.memoryBytes, evict);
    if (slot === undefined) evict();
    return slot;
  }

  begun(stream: CallStream): IncompleteRequest {
    const request = { stream, startMs: this.runtime.monotonicMs(), place: NOWHERE };
    request.place = this.#incomplete.enter(request);
    this.#sweepLater();
    return request;
  }

  /**
   * Counts received bytes against the memory limit for requests, until `requestBytes.free` releases them. If they exceed the
   * limit, it resets the stream and returns false.
   */
  received(stream: CallStream, bytes: number): boolean {
    if (this.requestBytes.hold(bytes)) return true;
    if (!stream.isWritable) return false;
    this.#tooMuch.refused({ maxBytes: this.requestBytes.maxBytes });
    stream.reset(ErrorCode.ENHANCE_YOUR_CALM);
    return false;
  }

  /** Stops the receive timeout of a request, because it is complete or no longer awaited. */
  ended(request: IncompleteRequest): void {
    this.#incomplete.leave(request.place, request);
  }

  #sweepLater(): void {
    this.#sweeper ??= this.runtime.after(REQUEST_SWEEP_INTERVAL_MS, () => {
      this.#sweeper = undefined;
      this.#sweep();
      if (this.#incomplete.size > 0) this.#sweepLater();
    });
  }

  #sweep(): void {
    const latestStartMs = this.runtime.monotonicMs() - this.receiveTimeoutMs;
    for (const request of this.#incomplete) {
      if (request.startMs > latestStartMs) continue;
      this.ended(request);
      this.#tooSlow.refused({ receiveTimeoutMs: this.receiveTimeoutMs });
      request.stream.reset(ErrorCode.ENHANCE_YOUR_CALM);
    }
  }
}
