/**
 * The state of call hierarchies that are catching up after a suspension (ADR 106). Such a hierarchy has been resumed, and is
 * being given the timers and messages that it missed. Those missed events are stored here too.
 */
import { type Key, NO_KEY } from '@grevy/protocol';
import { type Infer, object } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { DueIndex } from './table/due-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const catchUp = object((field) => ({
  rootKey: field.key(),
  resumedMs: field.long(),
  step: field.long(0),
  /** A resumed instance gets its missed events one at a time. This is the key of the timer or subscription whose turn it is. */
  releasedKey: field.key(NO_KEY),
  /**
   * The partitions that must reply before the catch-up chooses the next missed event to deliver. A FLUSH command has been sent to
   * the first `flushCount` of these partitions.
   */
  partitionIds: field.ints(),
  flushCount: field.int(0),
}));
export type CatchUp = Infer<typeof catchUp>;

const missedEvent = object((field) => ({
  /** The key of a timer or of a deferred command. */
  key: field.key(),
  rootKey: field.key(),
  timeMs: field.long(),
  /** Breaks ties within one millisecond: messages are ordered by this key, and come after timers. */
  messageKey: field.key(NO_KEY),
}));
export type MissedEvent = Infer<typeof missedEvent>;

export class CatchUps {
  /** The running catch-ups, by the key of their root instance. */
  readonly table: Table<CatchUp>;
  readonly missedEvents: Table<MissedEvent>;
  readonly #order = new DueIndex<MissedEvent>(({ rootKey, timeMs, messageKey }) => [
    rootKey,
    timeMs,
    messageKey,
  ]);

  constructor(tables: TableSet) {
    this.table = tables.table('catch-ups', entityCodec(catchUp));
    this.missedEvents = tables.table('missed-events', entityCodec(missedEvent), [this.#order]);
  }

  earliestOf(rootKey: Key): MissedEvent | undefined {
    return this.missedEvents.find(this.#order.firstWith(rootKey));
  }

  update(rootKey: Key, changes: Partial<CatchUp>): void {
    this.table.put(rootKey, { ...this.table.getOrThrow(rootKey), ...changes });
  }
}
