/** A leaky bucket as a meter of a rate. Its sizes are the times in which they leak. */

export class LeakyBucket {
  #level = 0;
  #tolerance = 0;
  #leakedAtMs = 0;

  /** Whatever exceeds the capacity is forgotten. */
  constructor(
    private readonly toleranceMs: number,
    private readonly capacityMs: number,
  ) {}

  get isExceeded(): boolean {
    return this.#level > this.#tolerance;
  }

  add(amount: number): void {
    this.#level += amount;
  }

  leak(amountPerMs: number, monotonicMs: number): void {
    const level = Math.min(this.#level, amountPerMs * this.capacityMs);
    this.#level = Math.max(level - amountPerMs * (monotonicMs - this.#leakedAtMs), 0);
    this.#tolerance = amountPerMs * this.toleranceMs;
    this.#leakedAtMs = monotonicMs;
  }

  clear(): void {
    this.#level = 0;
  }
}
