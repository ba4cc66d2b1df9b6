/**
 * A leaky bucket that measures whether a rate is exceeded. The rate counts as exceeded when the bucket holds more than leaks out
 * in `MAX_START_PAUSE_MS`. The bucket never holds more than leaks out during one burst.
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
