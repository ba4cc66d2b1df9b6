/**
 * A compact set for the keys of an import bundle's root instances, at eight bytes per key. A `Set` would need five times as much
 * memory, and holds only 16 million entries.
 */
import type { Key } from '@grevy/protocol';

export class KeyList {
  #keys = new Float64Array(1_024);
  #length = 0;
  #isSorted = true;

  add(key: Key): void {
    if (this.#length === this.#keys.length) {
      const larger = new Float64Array(2 * this.#length);
      larger.set(this.#keys);
      this.#keys = larger;
    }
    this.#keys[this.#length++] = key;
    this.#isSorted = false;
  }

  has(key: Key): boolean {
    const keys = this.#sorted();
    let [low, high] = [0, keys.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((keys[middle] ?? Infinity) < key) low = middle + 1;
      else high = middle;
    }
    return keys[low] === key;
  }

  /** The keys that were added more than once. */
  repeated(): readonly Key[] {
    const repeats = this.#sorted().filter((key, index, keys) => key === keys[index - 1]);
    return [...new Set(repeats)] as Key[];
  }

  #sorted(): Float64Array {
    const keys = this.#keys.subarray(0, this.#length);
    if (!this.#isSorted) keys.sort();
    this.#isSorted = true;
    return keys;
  }
}
