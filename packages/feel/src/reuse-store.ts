/** Holds the results and indexes that one evaluation reuses, and bounds their memory. */
import { MAX_REUSED_BYTES } from './limits.js';
import { heldBytes, releasedBytes } from './meter.js';

/** The place of one subexpression in the store. `Kept` is the type of what that subexpression keeps. */
export class Slot<Kept> {
  declare readonly kept: Kept;
}

export class ReuseStore {
  readonly #kept = new Map<Slot<unknown>, unknown>();
  #releasedAtClear = releasedBytes();

  get<Kept>(slot: Slot<Kept>): Kept | undefined {
    return this.#kept.get(slot) as Kept | undefined;
  }

  /**
   * Keeps a value, if memory allows. The value may refer to anything that is held now, and keeps it alive after the meter has
   * released it. So the store is emptied whenever the meter has released more than the limit.
   */
  set<Kept>(slot: Slot<Kept>, kept: Kept): void {
    if (heldBytes() > MAX_REUSED_BYTES) {
      this.#kept.delete(slot);
      return;
    }
    if (releasedBytes() - this.#releasedAtClear > MAX_REUSED_BYTES) {
      this.#kept.clear();
      this.#releasedAtClear = releasedBytes();
    }
    this.#kept.set(slot, kept);
  }
}
