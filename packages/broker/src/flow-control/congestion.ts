/**
 * Detects congestion at a partition (spec 15 §7). As in CoDel, it measures only how long commands wait in the queue, separately
 * for each interval. Waiting for a disk sync is not included, so a slow disk alone does not count as congestion.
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
