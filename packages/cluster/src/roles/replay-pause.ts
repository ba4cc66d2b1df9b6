/**
 * Makes a follower pause whenever it has replayed the newest entry, so that it replays the next entries together (ADR 36). Those
 * entries wait in the follower's memory, so it can catch up at any time without a request.
 */
import type { Runtime } from '@grevy/protocol';
import { REPLAY_PAUSE_MS } from '../limits.js';

export class ReplayPause {
  /** Ends the current pause; undefined unless the follower is pausing. */
  #resume: (() => void) | undefined;
  #caughtUp = Promise.resolve();

  constructor(private readonly runtime: Pick<Runtime, 'after' | 'defer'>) {}

  wait(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = () => {
        timer.cancel();
        this.#resume = undefined;
        resolve();
      };
      const timer = this.runtime.after(REPLAY_PAUSE_MS, this.#resume);
    });
  }

  /** Ends the pause, and resolves when the waiting entries are replayed. That needs no I/O, so one turn of the event loop is enough. */
  catchUp(): Promise<void> {
    if (this.#resume !== undefined) {
      this.#resume();
      this.#caughtUp = new Promise((resolve) => this.runtime.defer(resolve));
    }
    return this.#caughtUp;
  }
}
