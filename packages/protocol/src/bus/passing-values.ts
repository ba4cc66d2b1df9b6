/**
 * Values by number, for many that come and go, such as open requests.
 *
 * When a `Map` of V8 makes a new table, the old one keeps what it held and a link to the new one. Once one of them has become
 * old, the garbage collector takes all that the map has held since then for alive, until its next full collection. Here the
 * tables hold numbers alone, and each value leaves its place when it goes.
 */
export class PassingValues<Value> {
  readonly #places = new Map<number, number>();
  readonly #values: (Value | undefined)[] = [];
  readonly #free: number[] = [];

  get size(): number {
    return this.#places.size;
  }

  has(id: number): boolean {
    return this.#places.has(id);
  }

  get(id: number): Value | undefined {
    const place = this.#places.get(id);
    return place === undefined ? undefined : this.#values[place];
  }

  /** @param id one that has no value */
  add(id: number, value: Value): void {
    const place = this.#free.pop() ?? this.#values.length;
    this.#places.set(id, place);
    this.#values[place] = value;
  }

  /** Removes a value and returns it; undefined when there was none. */
  take(id: number): Value | undefined {
    const place = this.#places.get(id);
    if (place === undefined) return undefined;
    const value = this.#values[place];
    this.#places.delete(id);
    this.#values[place] = undefined;
    this.#free.push(place);
    return value;
  }

  /** Those that are there now and still are when their turn comes, in the order in which they were added. */
  *entries(): Generator<readonly [number, Value], void, undefined> {
    for (const id of this.ids()) {
      const value = this.get(id);
      if (value !== undefined) yield [id, value];
    }
  }

  /** The numbers, in the order in which they were added. */
  ids(): readonly number[] {
    return [...this.#places.keys()];
  }
}
