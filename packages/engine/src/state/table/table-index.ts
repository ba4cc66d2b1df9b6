/** The interface through which a table updates its secondary indexes. */

import type { IndexPart } from './index-part.js';
import type { Entity } from './table-codec.js';

/**
 * A secondary index: a pure function of the entities of one table, kept up to date by the table itself on
 * every change, undo and load. It refers to entities by key. Checkpoints store it, so a change to what it
 * makes of an entity needs a new `INDEX_VERSION` (stored-indexes.ts).
 */
export interface TableIndex<V extends Entity> {
  readonly parts: readonly IndexPart[];
  added(key: number, value: V): void;
  removed(key: number, value: V): void;
  replaced(key: number, previous: V, value: V): void;
}
