/**
 * A leaky bucket that measures whether a rate is exceeded. Its level rises with each added amount and falls at the allowed rate.
 * The rate is exceeded while the bucket would need longer than `MAX_START_PAUSE_MS` to drain. The level is capped, so that the
 * bucket always drains within `BURST.durationMs`.
 */
import { BURST, MAX_START_PAUSE_MS } from '../limits.js';

export class LeakyBucket {
  #level = 0;
  #tolerance = 0;
  #leakedAtMs = 0;

  get isExceeded(): boolean {
    return this.#level > this.#tolerance;
  }

  add(amount: number): void {
    this.#level += amount;
  }

  leak(amountPerMs: number, monotonicMs: number): void {
    const level = Math.min(this.#level, amountPerMs * BURST.durationMs);
    this.#level = Math.max(level - amountPerMs * (monotonicMs - this.#leakedAtMs), 0);
    this.#tolerance = amountPerMs * MAX_START_PAUSE_MS;
    this.#leakedAtMs = monotonicMs;
  }

  clear(): void {
    this.#level = 0;
  }
}
