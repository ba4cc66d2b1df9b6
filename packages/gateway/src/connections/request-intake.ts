/**
 * The requests that are being received: bounds the time one may take to come in, and the bytes that all of them hold
 * until they are answered. A request beyond a bound is reset (ENHANCE_YOUR_CALM, which gRPC clients know as
 * RESOURCE_EXHAUSTED); the ones before it go on.
 */
import { constants } from 'node:http2';
import type { Runtime, Timer } from '@grevy/protocol';
import type { CallStream } from '../grpc/call-stream.js';
import { REQUEST_SWEEP_INTERVAL_MS } from '../limits.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import type { RequestBytes } from './request-bytes.js';

export class RequestIntake {
  /** Requests that have not come in completely, with the time when they began, oldest first. */
  readonly #incomplete = new Map<CallStream, number>();
  readonly #tooSlow: RefusalLog;
  readonly #tooMuch: RefusalLog;
  /** Set while a request is incomplete. */
  #sweeper: Timer | undefined;

  constructor(
    private readonly requestBytes: RequestBytes,
    private readonly receiveTimeoutMs: number,
    logger: Logger,
    private readonly runtime: Runtime,
  ) {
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

  begun(stream: CallStream): void {
    this.#incomplete.set(stream, this.runtime.monotonicMs());
    this.#sweepLater();
  }

  /** Whether the bytes may be kept; they count until `requestBytes.free`. If not, the request is reset. */
  received(stream: CallStream, bytes: number): boolean {
    if (this.requestBytes.hold(bytes)) return true;
    if (!stream.isWritable) return false;
    this.#tooMuch.refused({ maxBytes: this.requestBytes.maxBytes });
    stream.reset(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    return false;
  }

  /** It is complete, or is not waited for any longer. */
  ended(stream: CallStream): void {
    this.#incomplete.delete(stream);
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
    for (const [stream, startMs] of this.#incomplete) {
      if (startMs > latestStartMs) return;
      this.#incomplete.delete(stream);
      this.#tooSlow.refused({ receiveTimeoutMs: this.receiveTimeoutMs });
      stream.reset(constants.NGHTTP2_ENHANCE_YOUR_CALM);
    }
  }
}
