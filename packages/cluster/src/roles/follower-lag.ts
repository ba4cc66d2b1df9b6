/**
 * Tracks whether a follower keeps up with the log. Under steady load a follower is never at the very end, so its lag is measured
 * in time. It counts as caught up if it has everything that the leader had a moment ago.
 */
import { CAUGHT_UP_WITHIN_MS } from '../limits.js';

export class FollowerLag {
  /** The end of the log that the follower is reading towards, and the time at which the leader reported that end. */
  #target: { readonly entry: number; readonly heardMs: number } | undefined;
  /** The most recent time for which the follower has caught up: it now has every entry that the leader's log had at that time. */
  #levelAtMs = -Infinity;
  #leaderEntry: number | undefined;

  leaderReported(leaderEntry: number, ownEntry: number, nowMs: number): void {
    this.#leaderEntry = leaderEntry;
    if (this.#target !== undefined && ownEntry >= this.#target.entry) {
      this.#levelAtMs = this.#target.heardMs;
      this.#target = undefined;
    }
    if (ownEntry >= leaderEntry) this.#levelAtMs = nowMs;
    else this.#target ??= { entry: leaderEntry, heardMs: nowMs };
  }

  /** Forgets the progress, because the follower starts again from a checkpoint or a snapshot. */
  reset(): void {
    this.#target = undefined;
    this.#levelAtMs = -Infinity;
  }

  /** Whether the follower is caught up, and `ownEntry` is the last entry that the leader has reported. */
  isAtEnd(ownEntry: number, nowMs: number): boolean {
    return ownEntry === this.#leaderEntry && this.isCaughtUp(nowMs);
  }

  /** The last entry that a leader has reported. */
  get leaderEntry(): number {
    return this.#leaderEntry ?? 0;
  }

  isCaughtUp(nowMs: number): boolean {
    return nowMs - this.#levelAtMs < CAUGHT_UP_WITHIN_MS;
  }
}
