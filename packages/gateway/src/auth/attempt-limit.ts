/** Limits failed attempts for each key: a burst is free, and then one more is allowed in each interval. */
import type { Runtime } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { MAX_REMEMBERED_LOGINS } from '../limits.js';
import { TooManyAttemptsError } from './errors.js';

export class AttemptLimit {
  /** When all attempts of a key are forgiven, in monotonic time. */
  readonly #forgivenAtMs = new BoundedMap<string, number>(MAX_REMEMBERED_LOGINS);

  constructor(
    private readonly rate: { readonly burst: number; readonly intervalMs: number },
    private readonly runtime: Runtime,
  ) {}

  /** @throws TooManyAttemptsError if the key has no attempt left */
  check(key: string): void {
    const { burst, intervalMs } = this.rate;
    const waitMs = this.#debtMs(key) - (burst - 1) * intervalMs;
    if (waitMs > 0) throw new TooManyAttemptsError(Math.ceil(waitMs / 1000));
  }

  /** An attempt counts before its outcome is known, or many could be made at once. */
  count(key: string): void {
    this.#forgivenAtMs.set(key, this.runtime.monotonicMs() + this.#debtMs(key) + this.rate.intervalMs);
  }

  /** Takes back an attempt that has succeeded. */
  refund(key: string): void {
    const forgivenAtMs = this.#forgivenAtMs.get(key);
    if (forgivenAtMs !== undefined) this.#forgivenAtMs.set(key, forgivenAtMs - this.rate.intervalMs);
  }

  #debtMs(key: string): number {
    return Math.max(0, (this.#forgivenAtMs.get(key) ?? -Infinity) - this.runtime.monotonicMs());
  }
}
