/** A group index in which an entity is in any number of groups. */
import { GroupIndex } from './group-index.js';
import type { Entity } from './table-codec.js';
import type { TableIndex } from './table-index.js';

export class MultiGroupIndex<V extends Entity> implements TableIndex<V> {
  readonly #members = new GroupIndex<{ readonly group: string }, string>(({ group }) => group);
  readonly parts = this.#members.parts;
  readonly #groups: (value: V) => readonly string[];

  /**
   * Creates the index.
   * @param groups a pure function that returns the groups of an entity, without duplicates
   */
  constructor(groups: (value: V) => readonly string[]) {
    this.#groups = groups;
  }

  /** Returns the keys of a group in ascending order. */
  keysOf(group: string): Iterable<number> {
    return this.#members.keysOf(group);
  }

  added(key: number, value: V): void {
    for (const group of this.#groups(value)) this.#members.added(key, { group });
  }

  removed(key: number, value: V): void {
    for (const group of this.#groups(value)) this.#members.removed(key, { group });
  }

  replaced(key: number, previous: V, value: V): void {
    this.removed(key, previous);
    this.added(key, value);
  }
}
