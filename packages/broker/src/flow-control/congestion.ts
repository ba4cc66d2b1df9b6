/**
 * Whether commands queue at a partition (spec 15 §7). As in CoDel, only the time in the queue counts, and each interval starts
 * anew. The wait for a sync is no part of that time, so a slow disk alone causes no congestion.
 */
import { CONGESTED_SHARE, RELIEVED_SHARE } from '../limits.js';

export class Congestion {
  #queuedMs = 0;
  #isCongested = false;

  get isCongested(): boolean {
    return this.#isCongested;
  }

  queued(durationMs: number): void {
    this.#queuedMs += durationMs;
  }

  endInterval(intervalMs: number): void {
    this.#isCongested = this.#queuedMs >= intervalMs * (this.#isCongested ? RELIEVED_SHARE : CONGESTED_SHARE);
    this.#queuedMs = 0;
  }
}
