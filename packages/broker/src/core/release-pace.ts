/**
 * Paces the deletion of expired idempotency keys. Each deletion takes memory until the next checkpoint, and millions of keys are
 * due at once after a long outage. A delay is harmless, because expired keys are ignored anyway. Only the rate at which the table
 * shrinks is limited, so the deletions keep up however fast new keys are added.
 */
import { KEY_RELEASE_PAUSE_MS, KEYS_RELEASED_BETWEEN_PAUSES } from '../limits.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

export class ReleasePace {
  /** The size of the table at which the next pause begins. */
  #sizeAtPause = 0;
  #pause: Period | undefined;

  constructor(private readonly table: { readonly size: number }) {}

  /** Returns the milliseconds that are left of the current pause, or undefined if the release is not pausing. */
  restMs(at: Moment): number | undefined {
    return this.#pause?.restMs(at);
  }

  beginPass(): void {
    this.#sizeAtPause = this.table.size - KEYS_RELEASED_BETWEEN_PAUSES;
  }

  /** Returns whether the release of expired keys has to pause now, and if so begins the pause. */
  pauses(at: Moment): boolean {
    if (this.table.size > this.#sizeAtPause) return false;
    this.beginPass();
    this.#pause = new Period(KEY_RELEASE_PAUSE_MS, at);
    return true;
  }

  /** Ends the pause if its time is up, and returns whether it did so. */
  resumes(at: Moment): boolean {
    if (this.restMs(at) !== 0) return false;
    this.#pause = undefined;
    return true;
  }
}
