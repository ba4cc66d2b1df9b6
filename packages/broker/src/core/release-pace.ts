/**
 * Paces the deletion of expired idempotency keys. Millions of them can be due after a long outage, and each deletion takes memory
 * until the next checkpoint. A delay is harmless, because expired keys are ignored anyway. The limit applies to how fast the
 * table shrinks and not to the number of deletions, so they keep up however fast new keys are added.
 */
import { KEY_RELEASE_PAUSE_MS, KEYS_RELEASED_BETWEEN_PAUSES } from '../limits.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

export class ReleasePace {
  /** The next pause in deleting expired keys begins when the table has shrunk to this size. */
  #sizeAtPause = 0;
  #pause: Period | undefined;

  constructor(private readonly table: { readonly size: number }) {}

  /** Returns the milliseconds that are left of the current pause in deleting expired keys, or undefined if there is no pause. */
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

  /** Ends the pause in deleting expired keys if its time is up, and returns whether it did so. */
  resumes(at: Moment): boolean {
    if (this.restMs(at) !== 0) return false;
    this.#pause = undefined;
    return true;
  }
}
