/** A table of entities with numeric keys and secondary indexes. */

import { EntityTable } from './entity-table.js';
import type { IndexPart } from './index-part.js';
import { SlotArray } from './slot-map.js';
import { SlotBitmap } from './slot-set.js';
import { StoredPages } from './stored-pages.js';
import type { Entity, TableCodec } from './table-codec.js';
import type { TableContext } from './table-context.js';
import type { TableIndex } from './table-index.js';

/** Keys per page; a power of two. */
const PAGE_SIZE = 1024;

/**
 * A table of entities by numeric key (`partition * 2^45 + counter`). It also accepts keys of other partitions, but expects few.
 */
export class Table<V extends Entity> extends EntityTable<number, number, V> {
  override readonly indexParts: readonly IndexPart[];
  readonly #base: number;
  readonly #indexes: readonly TableIndex<V>[];

  constructor(
    context: TableContext,
    name: string,
    codec: TableCodec<V>,
    indexes: readonly TableIndex<V>[] = [],
  ) {
    const pages = new StoredPages(context.partitionBase, PAGE_SIZE);
    super(
      context,
      name,
      codec,
      {
        newMap: () => new SlotArray<V>(PAGE_SIZE),
        newSet: () => new SlotBitmap(PAGE_SIZE),
      },
      pages,
    );
    this.indexParts = [pages, ...indexes.flatMap(({ parts }) => parts)];
    this.#base = context.partitionBase;
    this.#indexes = indexes;
  }

  /** Returns the entity for the result of a look-up in an index, which may have found no key. */
  find(key: number | undefined): V | undefined {
    return key === undefined ? undefined : this.get(key);
  }

  /** Yields the keys above `lastKey` in ascending order. */
  *keysAfter(lastKey: number): Generator<number> {
    for (const key of this.keysFromPage(this.pageNumber(lastKey))) if (key > lastKey) yield key;
  }

  protected override isKey(key: number | string): key is number {
    return typeof key === 'number';
  }

  protected override pageNumber(key: number): number {
    return Math.floor((key - this.#base) / PAGE_SIZE);
  }

  protected override slot(key: number): number {
    return (key - this.#base) & (PAGE_SIZE - 1);
  }

  protected override keyAt(pageNumber: number, slot: number): number {
    return this.#base + pageNumber * PAGE_SIZE + slot;
  }

  protected override changed(key: number, previous: V | undefined, value: V | undefined): void {
    for (const index of this.#indexes) {
      if (previous === undefined) {
        if (value !== undefined) index.added(key, value);
      } else if (value === undefined) {
        index.removed(key, previous);
      } else {
        index.replaced(key, previous, value);
      }
    }
  }
}
