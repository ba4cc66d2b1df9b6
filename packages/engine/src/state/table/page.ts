/**
 * A page holds the entities of one range of keys, each in a slot. A slot is hot if its entity is in memory, stored if it is in a
 * checkpoint, and dirty if it has changed since then.
 * Invariants:
 * 1. A slot that is dirty (in either generation) but not hot stands for a deleted entity.
 * 2. A slot that is stored, but neither hot nor dirty, is evicted: its value is in the newest checkpoint.
 * 3. A dirty slot is never evicted.
 */

import type { SlotMap } from './slot-map.js';
import type { SlotSet } from './slot-set.js';
import type { Entity } from './table-codec.js';

/**
 * Selects one of the two sets of changes that a table keeps. One set collects new changes, while the other is frozen and written
 * to a checkpoint.
 */
export type Generation = 0 | 1;

/** Creates the maps and sets in which a table's page stores its entities by slot (an entity's place in the page). */
export interface PageParts<S, V> {
  newMap(): SlotMap<S, V>;
  newSet(): SlotSet<S>;
}

export class Page<S, V extends Entity> {
  readonly number: number;
  /** The entities held in memory. */
  readonly hot: SlotMap<S, V>;
  /** Slots that exist in the newest checkpoint or in the one that is being written. */
  readonly stored: SlotSet<S>;
  /** Two sets of changed slots. One collects new changes, while the other is frozen and written to the running checkpoint. */
  readonly dirty: readonly [SlotSet<S>, SlotSet<S>];
  /**
   * The table keeps one list of changed pages for each of the two sets in `dirty`. These flags say whether this page is already
   * in those lists.
   */
  readonly listed: [boolean, boolean] = [false, false];
  /**
   * A checkpoint must contain the values as they were when it began. If a slot changes before the running checkpoint has encoded
   * it, its earlier value is saved here. `undefined` means that the slot was deleted at that time.
   */
  preserved: Map<S, V | undefined> | undefined;
  /** Whether the running checkpoint has already encoded the changed entities of this page. */
  encoded = false;
  /**
   * When the page was last accessed, as a value of the table's `epoch` counter. A page that has not been used for a while may be
   * evicted.
   */
  lastUse = 0;

  constructor(number: number, parts: PageParts<S, V>) {
    this.number = number;
    this.hot = parts.newMap();
    this.stored = parts.newSet();
    this.dirty = [parts.newSet(), parts.newSet()];
  }

  isDirty(slot: S): boolean {
    return this.dirty[0].has(slot) || this.dirty[1].has(slot);
  }

  /** Whether the slot holds an entity that is only in the checkpoint. */
  isEvicted(slot: S): boolean {
    return this.stored.has(slot) && this.hot.get(slot) === undefined && !this.isDirty(slot);
  }

  /** Whether the page has no hot, stored or dirty slot, and so can be dropped. */
  get isEmpty(): boolean {
    return (
      this.hot.size === 0 && this.stored.size === 0 && this.dirty[0].size === 0 && this.dirty[1].size === 0
    );
  }
}
