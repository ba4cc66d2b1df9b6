/** A table as checkpoints see it: entities are bytes, keys are numbers or strings. */

import type { IndexPart } from './index-part.js';
import type { TableChange } from './table-change.js';

export interface StoredTable {
  readonly name: string;
  /** The parts of the table's indexes that checkpoints store. If there are none, all entities have to be loaded at a start. */
  readonly indexParts: readonly IndexPart[];
  /** How many entities the table holds, evicted ones included. */
  readonly size: number;
  /** An estimate of the memory that the entities use, excluding evicted entities. */
  readonly hotBytes: number;
  /** Deletes every entity. The deletions are tracked like any other change to the table. */
  clear(): void;
  /** Freezes the changes since the last checkpoint, in constant time. */
  beginCheckpoint(): void;
  /** Returns the next frozen changes, up to one of the limits. The result is empty when none are left. */
  nextChanges(maxEntries: number, maxBytes: number): TableChange<number | string>[];
  /** Ends the checkpoint. When it failed, everything that was frozen is dirty again. */
  endCheckpoint(succeeded: boolean): void;
  /** Restores the table from the newest checkpoint without reading any entity. Its index parts must already be restored. */
  restore(): void;
  /** Loads one entity from a checkpoint during recovery. `keep` says whether the entity stays in memory. */
  load(key: number | string, bytes: Uint8Array, keep: boolean): void;
  /**
   * Evicts clean entities that were last used before `epoch`, one page per step, and yields how many were evicted. They are read
   * back on demand. The table may change between two steps.
   */
  evict(epoch: number): Iterable<number>;
  /** Every entity as bytes, in ascending order of keys. */
  dump(): Map<number | string, Uint8Array>;
}
