/** Groups indexes that read only one part of their entities, so that changes which leave that part unchanged skip them. */

import type { IndexPart } from './index-part.js';
import type { Entity } from './table-codec.js';
import type { TableIndex } from './table-index.js';

export class IndexesOfPart<V extends Entity> implements TableIndex<V> {
  /**
   * Creates the group of indexes.
   * @param partOf returns the part of an entity that the indexes read
   */
  constructor(
    private readonly partOf: (value: V) => object,
    private readonly indexes: readonly TableIndex<V>[],
  ) {}

  get parts(): readonly IndexPart[] {
    return this.indexes.flatMap(({ parts }) => parts);
  }

  added(key: number, value: V): void {
    for (const index of this.indexes) index.added(key, value);
  }

  removed(key: number, value: V): void {
    for (const index of this.indexes) index.removed(key, value);
  }

  replaced(key: number, previous: V, value: V): void {
    if (this.partOf(previous) === this.partOf(value)) return;
    for (const index of this.indexes) index.replaced(key, previous, value);
  }
}
