/**
 * Detects clients that send HTTP/2 pings too often (spec 01 §8.4; gRPC proposal A8). Each ping that comes too early is a strike.
 * The strikes are cleared when the gateway sends data, because many clients answer data with a ping to measure the connection.
 * Pings on a connection without open calls get no stricter limit, because no known client sends them more often than every 30 s.
 */
import { MAX_PING_STRIKES } from '../limits.js';

/** A PING frame that answers a ping: 9 bytes of frame header, 8 of payload (RFC 9113, §6.7). */
const PING_ANSWER_BYTES = 17;

export class PingStrikes {
  #strikes = 0;
  #lastPingMs = -Infinity;
  #pingsSinceData = 0;
  #bytesSentBefore = 0;

  constructor(private readonly minIntervalMs: number) {}

  /**
   * Counts a ping, and returns whether the client has exceeded the allowed number of strikes.
   * @param bytesSent the total number of bytes that the gateway has sent over this connection
   */
  ping(nowMs: number, bytesSent: number): boolean {
    if (bytesSent - this.#bytesSentBefore > PING_ANSWER_BYTES * this.#pingsSinceData) {
      this.#strikes = 0;
      this.#pingsSinceData = 0;
      this.#bytesSentBefore = bytesSent;
      this.#lastPingMs = -Infinity;
    }
    this.#pingsSinceData += 1;
    const early = nowMs - this.#lastPingMs < this.minIntervalMs;
    if (early) this.#strikes += 1;
    else this.#lastPingMs = nowMs;
    return this.#strikes > MAX_PING_STRIKES;
  }
}
