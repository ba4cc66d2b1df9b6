/**
 * A map by numeric id for many short-lived values, such as open requests.
 *
 * When a V8 `Map` rehashes, its old table keeps its values and a link to the new table. Once one table is in the old generation,
 * all later values stay alive until the next full garbage collection. This class therefore keeps only numbers in its `Map`, and
 * keeps the values in an array whose slots it clears.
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

  /** Adds a value under an ID, which must not be in use. */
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

  /** Yields the current entries in insertion order, and skips those that are removed during the iteration. */
  *entries(): Generator<readonly [number, Value], void, undefined> {
    for (const id of this.ids()) {
      const value = this.get(id);
      if (value !== undefined) yield [id, value];
    }
  }

  /** Returns the ids in insertion order. */
  ids(): readonly number[] {
    return [...this.#places.keys()];
  }
}
