/** An index of the entities that share a property, such as the jobs of a type or the children of an element instance. */

import { NO_TUPLE, SortedTuples } from './sorted-tuples.js';
import { StringIds } from './string-ids.js';
import type { TableIndex } from './table-index.js';
import type { Entity } from './table-codec.js';

/**
 * An index from each group to the primary keys of its entities, in ascending order. The function `group` must be pure, and
 * entities for which it returns undefined are left out. To group by several properties, join them with a character that none of
 * them can contain.
 */
export class GroupIndex<V extends Entity, G extends string | number> implements TableIndex<V> {
  readonly #group: (value: V, key: number) => G | undefined;
  readonly #members = new SortedTuples(2);
  readonly #ids = new StringIds();
  readonly parts = [this.#members, this.#ids];

  constructor(group: (value: V, key: number) => G | undefined) {
    this.#group = group;
  }

  /** The smallest key of the group that is not below `fromKey`. */
  first(group: G, fromKey = 0): number | undefined {
    const id = this.#find(group);
    if (id === undefined) return undefined;
    const position = this.#members.seek(id, fromKey);
    if (position === NO_TUPLE || this.#members.at(position, 0) !== id) return undefined;
    return this.#members.at(position, 1);
  }

  /**
   * Yields the group's keys from `fromKey` on, in ascending order. The table may change during the iteration: keys that are added
   * after the current key are visited, and removed keys are not.
   */
  *keysOf(group: G, fromKey = 0): Generator<number, void, undefined> {
    let key = this.first(group, fromKey);
    while (key !== undefined) {
      yield key;
      key = this.first(group, key + 1);
    }
  }

  isEmpty(group: G): boolean {
    return this.first(group) === undefined;
  }

  added(key: number, value: V): void {
    this.#add(this.#group(value, key), key);
  }

  removed(key: number, value: V): void {
    this.#remove(this.#group(value, key), key);
  }

  replaced(key: number, previous: V, value: V): void {
    const from = this.#group(previous, key);
    const to = this.#group(value, key);
    if (from === to) return;
    this.#remove(from, key);
    this.#add(to, key);
  }

  #find(group: G): number | undefined {
    return typeof group === 'string' ? this.#ids.find(group) : group;
  }

  #add(group: G | undefined, key: number): void {
    if (group === undefined) return;
    this.#members.add(typeof group === 'string' ? this.#ids.acquire(group) : group, key);
  }

  #remove(group: G | undefined, key: number): void {
    if (group === undefined) return;
    const id = this.#find(group);
    if (id === undefined || !this.#members.remove(id, key)) return;
    if (typeof group === 'string') this.#ids.release(group);
  }
}
