/**
 * Generates keys for entities whose keys the source does not show. They lie so far above the visible keys that they also exceed
 * all hidden keys.
 */
import { counterOfKey, type Key, makeKey, partitionOfKey } from '@grevy/protocol';
import { UNSEEN_KEY_COUNT } from '../limits.js';

export class NewKeys {
  readonly #seenCounters = new Map<number, number>();
  readonly #issuedCounters = new Map<number, number>();

  /** Records a key of the source. Call this for all known keys before the first call of `next`. */
  see(key: Key): void {
    const partitionId = partitionOfKey(key);
    this.#seenCounters.set(
      partitionId,
      Math.max(this.#seenCounters.get(partitionId) ?? 0, counterOfKey(key)),
    );
  }

  next(partitionId: number): Key {
    const last =
      this.#issuedCounters.get(partitionId) ?? (this.#seenCounters.get(partitionId) ?? 0) + UNSEEN_KEY_COUNT;
    this.#issuedCounters.set(partitionId, last + 1);
    return this.highestOf(partitionId);
  }

  highestOf(partitionId: number): Key {
    return makeKey(
      partitionId,
      this.#issuedCounters.get(partitionId) ?? this.#seenCounters.get(partitionId) ?? 0,
    );
  }
}
