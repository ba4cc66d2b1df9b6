/** A map of bounded size that drops the entry which was used least recently. */

export class RecentCache<K, V> {
  readonly #entries = new Map<K, V>();

  /** @param onEvicted is called with a value that is dropped to make room */
  constructor(
    private readonly capacity: number,
    private readonly onEvicted?: (value: V) => void,
  ) {}

  /** The value of the key, which `create` makes if there is none. */
  get(key: K, create: () => V): V {
    const value = this.#entries.get(key) ?? create();
    this.#entries.delete(key);
    this.#entries.set(key, value);
    for (const [oldest, evicted] of this.#entries) {
      if (this.#entries.size <= this.capacity) break;
      this.#entries.delete(oldest);
      this.onEvicted?.(evicted);
    }
    return value;
  }

  values(): readonly V[] {
    return [...this.#entries.values()];
  }

  delete(key: K): void {
    this.#entries.delete(key);
  }

  clear(): void {
    this.#entries.clear();
  }
}
