/** A table as checkpoints see it: entities are bytes, keys are numbers or strings. */

import type { IndexPart } from './index-part.js';
import type { TableChange } from './table-change.js';

export interface StoredTable {
  readonly name: string;
  /** What checkpoints keep besides its entities. A table without any has to be loaded whole at a start. */
  readonly indexParts: readonly IndexPart[];
  /** How many entities the table holds, evicted ones included. */
  readonly size: number;
  /** About how much memory the entities take that are not evicted. */
  readonly hotBytes: number;
  /** Deletes every entity, as a change like any other. */
  clear(): void;
  /** Freezes the changes since the last checkpoint, in constant time. */
  beginCheckpoint(): void;
  /** The next frozen changes, until one of the limits is reached; empty when all have been given. */
  nextChanges(maxEntries: number, maxBytes: number): TableChange<number | string>[];
  /** Ends the checkpoint. When it failed, everything that was frozen is dirty again. */
  endCheckpoint(succeeded: boolean): void;
  /** Continues from the newest checkpoint without reading an entity. Its index parts have been restored. */
  restore(): void;
  /** Takes an entity of a checkpoint at recovery; `keep` tells whether it stays in memory. */
  load(key: number | string, bytes: Uint8Array, keep: boolean): void;
  /**
   * Drops clean entities that were last used before `epoch` from memory, a page with each step, and yields how many
   * went. They are read back when they are asked for. The table may change between two steps.
   */
  evict(epoch: number): Iterable<number>;
  /** Every entity as bytes, in ascending order of keys. */
  dump(): Map<number | string, Uint8Array>;
}
