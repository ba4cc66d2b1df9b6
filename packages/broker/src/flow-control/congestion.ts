/**
 * Whether commands queue at a partition (spec 15 §7). As in CoDel, only the time in the queue counts, and each interval starts
 * anew. The wait for a sync is no part of that time, so a slow disk alone causes no congestion.
 */
import { BURST, CONGESTED_SHARE, FLOW_WINDOW_MS, RELIEVED_SHARE } from '../limits.js';

export class Congestion {
  #queuedMs = 0;
  #isCongested = false;
  #congestedMs = 0;

  get isCongested(): boolean {
    return this.#isCongested;
  }

  get outlastsBurst(): boolean {
    return this.#congestedMs >= BURST.durationMs;
  }

  queued(durationMs: number): void {
    this.#queuedMs += durationMs;
    this.#isCongested ||= this.#queuedMs >= FLOW_WINDOW_MS * CONGESTED_SHARE;
  }

  endInterval(intervalMs: number, isShedding: boolean): void {
    const share = this.#isCongested || isShedding ? RELIEVED_SHARE : CONGESTED_SHARE;
    this.#isCongested = this.#queuedMs >= intervalMs * share;
    this.#congestedMs = this.#isCongested ? this.#congestedMs + intervalMs : 0;
    this.#queuedMs = 0;
  }
}
