/** Limits the unread bytes on a client's job stream to the amount that the client has recently read (ADR 28). */
import {
  MAX_BURST_PUSH_BYTES,
  MAX_READING_PAUSE_MS,
  MAX_UNREAD_PUSH_BYTES,
  MIN_BURST_PUSH_BYTES,
} from '../limits.js';

export class ReadingPace {
  #lastReadMs = Number.NEGATIVE_INFINITY;
  /**
   * An exponentially decaying sum of the bytes read. At a steady pace, it equals the bytes read within `MAX_READING_PAUSE_MS`.
   */
  #recentBytes = 0;

  read(bytes: number, nowMs: number): void {
    this.#recentBytes =
      this.#recentBytes * Math.exp((this.#lastReadMs - nowMs) / MAX_READING_PAUSE_MS) + bytes;
    this.#lastReadMs = nowMs;
  }

  allowedUnreadBytes(nowMs: number): number {
    if (nowMs - this.#lastReadMs > MAX_READING_PAUSE_MS) return MAX_UNREAD_PUSH_BYTES;
    return Math.min(Math.max(this.#recentBytes, MIN_BURST_PUSH_BYTES), MAX_BURST_PUSH_BYTES);
  }
}
