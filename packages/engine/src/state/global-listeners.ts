/** The global task listeners (spec 31 §6). Every partition has all of them. */
import {
  NO_KEY,
  VALUE_TYPES,
  type GlobalListenerValue,
  type Key,
  type TaskListenerEvent,
} from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const listenerList = object((field) => ({
  /** The listeners, in the order in which they run. */
  listeners: field.listOf(VALUE_TYPES.GLOBAL_LISTENER.value),
  /**
   * The event key of the last change through the API. One partition makes all such changes, so a later change always has a higher
   * key.
   */
  lastChangeKey: field.key(NO_KEY),
}));
type ListenerList = Infer<typeof listenerList>;

const ONLY_ROW = 'partition';
const NO_LISTENERS = listenerList.create({});

export function inRunningOrder(listeners: readonly GlobalListenerValue[]): readonly GlobalListenerValue[] {
  return listeners.toSorted((a, b) => b.priority - a.priority || (a.id < b.id ? -1 : 1));
}

export class GlobalListeners {
  readonly #table: StringTable<ListenerList>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('global-listeners', entityCodec(listenerList));
  }

  get all(): readonly GlobalListenerValue[] {
    return this.#row.listeners;
  }

  get(id: string): GlobalListenerValue | undefined {
    return this.all.find((listener) => listener.id === id);
  }

  of(event: TaskListenerEvent): readonly GlobalListenerValue[] {
    return this.all.filter(({ eventTypes }) => eventTypes.includes(event) || eventTypes.includes('all'));
  }

  hasApplied(changeKey: Key): boolean {
    return changeKey <= this.#row.lastChangeKey;
  }

  /** Applies a change that was made through the API. `listener` is undefined for a deletion. */
  change(changeKey: Key, id: string, listener: GlobalListenerValue | undefined): void {
    const others = this.all.filter((other) => other.id !== id);
    const listeners = listener === undefined ? others : inRunningOrder([...others, listener]);
    this.#table.put(ONLY_ROW, { listeners, lastChangeKey: changeKey });
  }

  /** Replaces the configured listeners. A configured listener also replaces an API listener with the same id. */
  configure(configured: readonly GlobalListenerValue[]): void {
    const ids = new Set(configured.map(({ id }) => id));
    const others = this.all.filter(({ id, source }) => source === 'API' && !ids.has(id));
    this.#table.put(ONLY_ROW, { ...this.#row, listeners: inRunningOrder([...others, ...configured]) });
  }

  get #row(): ListenerList {
    return this.#table.get(ONLY_ROW) ?? NO_LISTENERS;
  }
}
