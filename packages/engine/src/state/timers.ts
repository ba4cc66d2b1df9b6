/** Timers of waiting elements and of timer start events (spec 12 §12.11). */
import { isKey, NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { DueIndex } from './table/due-index.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

export const timer = object((field) => ({
  key: field.key(),
  value: field.object(VALUE_TYPES.TIMER.value),
  /** Whether the timer's process instance is suspended or its schedule is paused. Such a timer is never due. */
  isSuspended: field.boolean(false),
}));
export type Timer = Infer<typeof timer>;

export class Timers {
  readonly table: Table<Timer>;
  /** Indexes timers by their element instance, and start timers by their process definition. */
  readonly #byOwner = new GroupIndex<Timer, number>(({ value }) =>
    value.elementInstanceKey > 0 ? value.elementInstanceKey : value.processDefinitionKey,
  );
  readonly dueDates = new DueIndex<Timer>(({ value, isSuspended }) =>
    isSuspended ? undefined : [value.dueDate, value.elementInstanceKey],
  );

  constructor(tables: TableSet) {
    this.table = tables.table('timers', entityCodec(timer), [this.#byOwner, this.dueDates]);
  }

  get(key: Key): Timer | undefined {
    return this.table.get(key);
  }

  /** The timers of an element instance, or the start timers of a process definition, ascending by key. */
  *ofOwner(ownerKey: Key): Generator<Timer, void, undefined> {
    for (const key of this.#byOwner.keysOf(ownerKey)) {
      const owned = isKey(key) ? this.table.get(key) : undefined;
      if (owned !== undefined) yield owned;
    }
  }
}

/**
 * Returns a timer's process instance key, or NO_KEY for a timer start event. A repeating start timer does store a key, but it is
 * that of the last started instance, which does not own the timer.
 */
export function instanceOfTimer({ elementInstanceKey, processInstanceKey }: Timer['value']): Key {
  return elementInstanceKey === NO_KEY ? NO_KEY : processInstanceKey;
}

export function isPausedStartTimer({ isSuspended, value }: Timer): boolean {
  return isSuspended && value.elementInstanceKey === NO_KEY;
}
