/** An index that finds the first entity of each subgroup of a group, such as each process's oldest waiting subscription. */

import { NO_TUPLE, SortedTuples } from './sorted-tuples.js';
import { StringIds } from './string-ids.js';
import type { Entity } from './table-codec.js';
import type { TableIndex } from './table-index.js';

/** The position of an entity in the index: its group, its subgroup, and its order within the subgroup. */
export interface GroupPlace {
  readonly group: string;
  readonly subgroup: string;
  readonly order: number;
}

/**
 * Indexes entities by group and subgroup. Finding a group's heads takes time proportional to its subgroups, not to its entities.
 */
export class GroupHeadsIndex<V extends Entity> implements TableIndex<V> {
  readonly #place: (value: V, key: number) => GroupPlace | undefined;
  readonly #members = new SortedTuples(4);
  readonly #groups = new StringIds();
  readonly #subgroups = new StringIds();
  readonly parts = [this.#members, this.#groups, this.#subgroups];

  constructor(place: (value: V, key: number) => GroupPlace | undefined) {
    this.#place = place;
  }

  /** The key of the first entity of one subgroup. */
  headOf(group: string, subgroup: string): number | undefined {
    const groupId = this.#groups.find(group);
    const subgroupId = this.#subgroups.find(subgroup);
    if (groupId === undefined || subgroupId === undefined) return undefined;
    const position = this.#members.seek(groupId, subgroupId, -Infinity);
    if (position === NO_TUPLE || this.#members.at(position, 0) !== groupId) return undefined;
    return this.#members.at(position, 1) === subgroupId ? this.#members.at(position, 3) : undefined;
  }

  /** The keys of the first entities of all subgroups, by their order. A copy: the table may change meanwhile. */
  headsOf(group: string): number[] {
    const groupId = this.#groups.find(group);
    if (groupId === undefined) return [];
    const members = this.#members;
    const heads: { readonly order: number; readonly key: number }[] = [];
    let position = members.seek(groupId, 0, -Infinity);
    while (position !== NO_TUPLE && members.at(position, 0) === groupId) {
      heads.push({ order: members.at(position, 2), key: members.at(position, 3) });
      position = members.seek(groupId, members.at(position, 1) + 1, -Infinity);
    }
    // Sort by order, because the ids of subgroups depend on the history of insertions and must not affect the result.
    return heads.sort((a, b) => a.order - b.order || a.key - b.key).map(({ key }) => key);
  }

  /**
   * Yields the keys of one subgroup in order, starting at `fromOrder`. The table may change during the iteration: entries added
   * ahead of the cursor are visited, and removed entries are not.
   */
  *keysOf(group: string, subgroup: string, fromOrder = -Infinity): Generator<number, void, undefined> {
    const groupId = this.#groups.find(group);
    const subgroupId = this.#subgroups.find(subgroup);
    if (groupId === undefined || subgroupId === undefined) return;
    const members = this.#members;
    let position = members.seek(groupId, subgroupId, fromOrder);
    while (
      position !== NO_TUPLE &&
      members.at(position, 0) === groupId &&
      members.at(position, 1) === subgroupId
    ) {
      const order = members.at(position, 2);
      const key = members.at(position, 3);
      yield key;
      position = members.seek(groupId, subgroupId, order, key + 1);
    }
  }

  added(key: number, value: V): void {
    const place = this.#place(value, key);
    if (place === undefined) return;
    this.#members.add(
      this.#groups.acquire(place.group),
      this.#subgroups.acquire(place.subgroup),
      place.order,
      key,
    );
  }

  removed(key: number, value: V): void {
    const place = this.#place(value, key);
    if (place === undefined) return;
    const groupId = this.#groups.find(place.group);
    const subgroupId = this.#subgroups.find(place.subgroup);
    if (groupId === undefined || subgroupId === undefined) return;
    if (!this.#members.remove(groupId, subgroupId, place.order, key)) return;
    this.#groups.release(place.group);
    this.#subgroups.release(place.subgroup);
  }

  replaced(key: number, previous: V, value: V): void {
    this.removed(key, previous);
    this.added(key, value);
  }
}
