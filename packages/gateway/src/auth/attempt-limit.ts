/** Limits failed attempts for each key: a burst is free, and then one more is allowed in each interval. */
import type { Runtime } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { MAX_REMEMBERED_LOGINS } from '../limits.js';
import { TooManyAttemptsError } from './errors.js';

export class AttemptLimit {
  /** For each key, the monotonic time at which all its failed attempts stop counting against the limit. */
  readonly #forgivenAtMs = new BoundedMap<string, number>(MAX_REMEMBERED_LOGINS);

  constructor(
    private readonly rate: { readonly burst: number; readonly intervalMs: number },
    private readonly runtime: Runtime,
  ) {}

  /**
   * Checks that the key may make another attempt.
   * @throws TooManyAttemptsError if the key has no attempt left
   */
  check(key: string): void {
    const { burst, intervalMs } = this.rate;
    const waitMs = this.#debtMs(key) - (burst - 1) * intervalMs;
    if (waitMs > 0) throw new TooManyAttemptsError(Math.ceil(waitMs / 1000));
  }

  /** Counts an attempt. Call this before the outcome is known, or else many concurrent attempts could pass the limit. */
  count(key: string): void {
    this.#forgivenAtMs.set(key, this.runtime.monotonicMs() + this.#debtMs(key) + this.rate.intervalMs);
  }

  /** Removes an attempt from the count, because it has succeeded. */
  refund(key: string): void {
    const forgivenAtMs = this.#forgivenAtMs.get(key);
    if (forgivenAtMs !== undefined) this.#forgivenAtMs.set(key, forgivenAtMs - this.rate.intervalMs);
  }

  #debtMs(key: string): number {
    return Math.max(0, (this.#forgivenAtMs.get(key) ?? -Infinity) - this.runtime.monotonicMs());
  }
}
