/**
 * Generates keys for imported entities whose original keys the source does not reveal. The new keys lie far above all keys that
 * were seen, so that they cannot collide with unseen ones either.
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
