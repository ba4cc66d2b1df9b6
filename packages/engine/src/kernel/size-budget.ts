/**
 * Adds up item sizes until a byte limit is reached. Sizes are estimated, and measured only when the estimates would exceed the
 * limit, because that is rare and measuring reads every text.
 *
 * Invariants:
 *
 * 1. An estimate is never below the measured size, so all accepted items fit.
 * 2. Each item is measured at most once.
 */

export class SizeBudget<Item> {
  #bytes: number;
  /** The accepted items that have not been measured yet, and are counted with their estimated sizes. */
  #estimated: Item[] = [];

  constructor(
    usedBytes: number,
    private readonly maxBytes: number,
    private readonly estimate: (item: Item) => number,
    private readonly measure: (item: Item) => number,
  ) {
    this.#bytes = usedBytes;
  }

  /**
   * Accepts an item if there is capacity for it.
   * @param estimated the item's estimated size, if the caller already has it
   */
  take(item: Item, estimated = this.estimate(item)): boolean {
    if (this.#bytes + estimated <= this.maxBytes) {
      this.#bytes += estimated;
      this.#estimated.push(item);
      return true;
    }
    const measured = this.measure(item);
    if (!this.hasCapacityFor(measured)) return false;
    this.#bytes += measured;
    return true;
  }

  hasCapacityFor(bytes: number): boolean {
    if (this.#bytes + bytes <= this.maxBytes) return true;
    for (const item of this.#estimated) this.#bytes += this.measure(item) - this.estimate(item);
    this.#estimated = [];
    return this.#bytes + bytes <= this.maxBytes;
  }

  get usedBytes(): number {
    return this.#bytes;
  }

  /** A lower bound on the bytes that are left. */
  get freeBytes(): number {
    return this.maxBytes - this.#bytes;
  }
}
