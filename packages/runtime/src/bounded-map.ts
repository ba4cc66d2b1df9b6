/** A map that evicts its least recently set entries when it has too many entries, or when its keys' total length is too large. */
import { MAX_MAP_KEYS_LENGTH } from './limits.js';

export class BoundedMap<Key, Value> extends Map<Key, Value> {
  #keysLength = 0;

  constructor(private readonly maxSize: number) {
    super();
  }

  override set(key: Key, value: Value): this {
    this.delete(key);
    this.#keysLength += lengthOf(key);
    for (const oldest of this.keys()) {
      if (this.size < this.maxSize && this.#keysLength <= MAX_MAP_KEYS_LENGTH) break;
      this.delete(oldest);
    }
    return super.set(key, value);
  }

  /** The inherited method does not call `set`, so it would ignore the bounds. */
  override getOrInsertComputed(key: Key, create: (key: Key) => Value): Value {
    if (!this.has(key)) this.set(key, create(key));
    return this.get(key) as Value;
  }

  override getOrInsert(key: Key, value: Value): Value {
    return this.getOrInsertComputed(key, () => value);
  }

  override delete(key: Key): boolean {
    const wasPresent = super.delete(key);
    if (wasPresent) this.#keysLength -= lengthOf(key);
    return wasPresent;
  }

  override clear(): void {
    this.#keysLength = 0;
    super.clear();
  }
}

function lengthOf(key: unknown): number {
  return typeof key === 'string' ? key.length : 0;
}
