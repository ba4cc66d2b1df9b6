/**
 * Paces the deletion of expired idempotency keys. Millions can be due after a long outage, and each deletion takes memory until
 * the next checkpoint. A delay is harmless, because expired keys are ignored anyway. The limit is on how fast the table shrinks,
 * so deletions can always keep up with new keys.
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

  /** Returns whether enough expired keys have been deleted that a pause is due, and if so begins that pause. */
  pauses(at: Moment): boolean {
    if (this.table.size > this.#sizeAtPause) return false;
    this.beginPass();
    this.#pause = new Period(KEY_RELEASE_PAUSE_MS, at);
    return true;
  }

  /**
   * Expired keys are deleted with pauses in between. This ends the current pause if its time is up, and returns whether it did
   * so.
   */
  resumes(at: Moment): boolean {
    if (this.restMs(at) !== 0) return false;
    this.#pause = undefined;
    return true;
  }
}
