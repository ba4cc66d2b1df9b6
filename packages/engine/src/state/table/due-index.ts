/** An index of entities by the time at which they become due, such as timers, job deadlines and message expiry. */

import { NO_TUPLE, SortedTuples, type TuplePosition } from './sorted-tuples.js';
import type { TableIndex } from './table-index.js';
import type { Entity } from './table-codec.js';

/** The sort key of an index: one to three numbers, which are compared in order. The entity's key breaks ties. */
export type DueOrder = readonly [number] | readonly [number, number] | readonly [number, number, number];

/** An index of primary keys, sorted by when their entities are due. An entity for which `order` returns undefined is left out. */
export class DueIndex<V extends Entity> implements TableIndex<V> {
  readonly #order: (value: V, key: number) => DueOrder | undefined;
  readonly #members = new SortedTuples(4);
  readonly parts = [this.#members];

  constructor(order: (value: V, key: number) => DueOrder | undefined) {
    this.#order = order;
  }

  /** The earliest due time of any entry, or undefined if the index is empty. */
  get earliest(): number | undefined {
    const position = this.#members.first();
    return position === NO_TUPLE ? undefined : this.#members.at(position, 0);
  }

  /** Returns the earliest due time that is later than `bound`. */
  earliestAfter(bound: number): number | undefined {
    const position = this.#members.seek(bound, Infinity, Infinity, Infinity);
    return position === NO_TUPLE ? undefined : this.#members.at(position, 0);
  }

  /** Returns the key of the first entity that is due exactly at the given time. */
  firstWith(first: number): number | undefined {
    const position = this.#members.seek(first, -Infinity, -Infinity, -Infinity);
    return position !== NO_TUPLE && this.#members.at(position, 0) === first
      ? this.#members.at(position, 3)
      : undefined;
  }

  /**
   * Yields the keys of the entries that are due at or before `bound`, earliest first. The table may change during the iteration:
   * entries added ahead of the cursor are visited, and removed entries are not.
   * @param after the due time and key to continue after. It can be used only if the index is ordered by due time alone.
   */
  *dueKeys(bound: number, after?: readonly [order: number, key: number]): Generator<number, void, undefined> {
    const members = this.#members;
    let position: TuplePosition =
      after === undefined ? members.first() : members.seek(after[0], 0, 0, after[1] + 1);
    while (position !== NO_TUPLE && members.at(position, 0) <= bound) {
      const first = members.at(position, 0);
      const second = members.at(position, 1);
      const third = members.at(position, 2);
      const key = members.at(position, 3);
      const version = members.version;
      yield key;
      position =
        members.version === version ? members.next(position) : members.seek(first, second, third, key + 1);
    }
  }

  added(key: number, value: V): void {
    const order = this.#order(value, key);
    if (order !== undefined) this.#members.add(order[0], order[1] ?? 0, order[2] ?? 0, key);
  }

  removed(key: number, value: V): void {
    const order = this.#order(value, key);
    if (order !== undefined) this.#members.remove(order[0], order[1] ?? 0, order[2] ?? 0, key);
  }

  replaced(key: number, previous: V, value: V): void {
    const from = this.#order(previous, key);
    const to = this.#order(value, key);
    if (from?.[0] === to?.[0] && from?.[1] === to?.[1] && from?.[2] === to?.[2]) return;
    this.removed(key, previous);
    this.added(key, value);
  }
}
