/**
 * Decides when a follower fetches the log (ADR 36): once a second if the leader has reported new entries, and at once if somebody
 * needs them. No commit waits for a follower's replay, which costs much less in batches.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned, withTimeout } from '@grevy/runtime';
import { FETCH_PERIOD_MS, FETCH_RETRY_MS, FETCH_TIMEOUT_MS } from '../limits.js';

interface Waiter {
  /** The number of the fetch that was running or had ended when the waiter came, and so may lack what it needs. */
  readonly afterFetch: number;
  readonly resolve: () => void;
}

export class FetchSchedule {
  #fetch = 0;
  readonly #waiters = new Set<Waiter>();
  /** Set only between two fetches. */
  #pause: { timer: Timer; readonly end: () => void } | undefined;

  /** @param hasEverything whether the follower has the last entry that the leader has reported */
  constructor(
    private readonly runtime: Pick<Runtime, 'after' | 'now'>,
    private readonly hasEverything: () => boolean,
  ) {}

  /**
   * Resolves when the next fetch is due.
   * @param isAtEnd whether the last fetch has reached the end of the log
   * @param isUrgent whether the follower knows of further entries that it needs now
   */
  pause(isAtEnd: boolean, isUrgent: boolean): Promise<void> {
    for (const waiter of this.#waiters) {
      if (!isAtEnd || waiter.afterFetch === this.#fetch) continue;
      this.#waiters.delete(waiter);
      waiter.resolve();
    }
    const { promise, resolve }: PromiseWithResolvers<void> = Promise.withResolvers();
    const isAwaited = this.#waiters.size > 0;
    const timer =
      isUrgent || isAwaited ? this.runtime.after(FETCH_RETRY_MS, () => this.fetchNow()) : this.#nextPeriod();
    this.#pause = { timer, end: resolve };
    if (isAwaited && isAtEnd) this.fetchNow();
    return promise;
  }

  /** Begins a fetch, unless one is running. */
  fetchNow(): void {
    if (this.#pause === undefined) return;
    this.#pause.timer.cancel();
    this.#pause.end();
    this.#pause = undefined;
    this.#fetch += 1;
  }

  /** Resolves when a fetch that began after this call has reached the end of the log, or after `FETCH_TIMEOUT_MS`. */
  async catchUp(): Promise<void> {
    const { promise, resolve }: PromiseWithResolvers<void> = Promise.withResolvers();
    const waiter = { afterFetch: this.#fetch, resolve };
    this.#waiters.add(waiter);
    this.fetchNow();
    await withTimeout(promise, this.runtime, FETCH_TIMEOUT_MS);
    this.#waiters.delete(waiter);
  }

  close(): void {
    this.fetchNow();
    for (const { resolve } of this.#waiters) resolve();
  }

  #nextPeriod(): Timer {
    return afterAligned(this.runtime, FETCH_PERIOD_MS, () => {
      if (this.#pause !== undefined && this.hasEverything()) this.#pause.timer = this.#nextPeriod();
      else this.fetchNow();
    });
  }
}
