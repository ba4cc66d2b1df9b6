/**
 * An open connection that counts its calls. While it has calls, it keeps the process alive and sends a ping after a long silence.
 * If the ping is not acknowledged, the connection is destroyed with its calls.
 */
import type { ResponseReceiver } from '@grevy/http2';
import { KEEP_ALIVE_TIMEOUT_MS } from '../limits.js';
import type { Http2Connection, Http2Stream, RequestHeaders } from './http2-connection.js';

export class LiveConnection {
  #calls = 0;
  #lastHeardMs = performance.now();
  /** The timer for the next keep-alive check, or for the timeout of a ping. */
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly connection: Http2Connection,
    private readonly keepAliveMs: number,
  ) {}

  get isOpen(): boolean {
    return this.connection.isOpen;
  }

  /** Sends a request. The caller must call `callEnded` exactly once when the call ends. */
  request(headers: RequestHeaders, body: Buffer, receiver: ResponseReceiver): Http2Stream {
    const stream = this.connection.request(headers, body, receiver);
    this.#calls += 1;
    if (this.#calls === 1) {
      this.connection.hold(true);
      this.#watch();
    }
    return stream;
  }

  callEnded(): void {
    this.#calls -= 1;
    if (this.#calls === 0) this.connection.hold(false);
  }

  /** Records that data has arrived from the gateway. */
  heard(): void {
    this.#lastHeardMs = performance.now();
  }

  close(): void {
    this.connection.close();
  }

  /**
   * Schedules the next keep-alive ping. An idle connection is not pinged, but after a long silence it is pinged with its next
   * call.
   */
  #watch(): void {
    if (this.#timer !== undefined || this.keepAliveMs <= 0) return;
    const silentMs = performance.now() - this.#lastHeardMs;
    if (silentMs >= this.keepAliveMs) this.#ping();
    else this.#wait(this.keepAliveMs - silentMs, () => this.#watchCalls());
  }

  #watchCalls(): void {
    if (this.#calls > 0) this.#watch();
  }

  #ping(): void {
    this.#wait(KEEP_ALIVE_TIMEOUT_MS, () => this.connection.destroy());
    this.connection.ping(() => {
      clearTimeout(this.#timer);
      this.#timer = undefined;
      this.heard();
      this.#watchCalls();
    });
  }

  #wait(timeMs: number, then: () => void): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      then();
    }, timeMs).unref();
  }
}
