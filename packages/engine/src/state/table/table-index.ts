/** The interface through which a table updates its secondary indexes. */

import type { IndexPart } from './index-part.js';
import type { Entity } from './table-codec.js';

/**
 * A secondary index, which refers to the entities of one table by key. Its content depends only on those entities, and the table
 * updates it on every change, undo and load. Checkpoints store the index, so any change to how entities are indexed needs a new
 * `INDEX_VERSION` (stored-indexes.ts).
 */
export interface TableIndex<V extends Entity> {
  readonly parts: readonly IndexPart[];
  added(key: number, value: V): void;
  removed(key: number, value: V): void;
  replaced(key: number, previous: V, value: V): void;
}
