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
import type { SingleRow } from './table/single-row.js';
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

export function inRunningOrder(listeners: readonly GlobalListenerValue[]): readonly GlobalListenerValue[] {
  return listeners.toSorted((a, b) => b.priority - a.priority || (a.id < b.id ? -1 : 1));
}

export class GlobalListeners {
  readonly #row: SingleRow<ListenerList>;

  constructor(tables: TableSet) {
    this.#row = tables.singleRow('global-listeners', entityCodec(listenerList), listenerList.create({}));
  }

  get all(): readonly GlobalListenerValue[] {
    return this.#row.value.listeners;
  }

  get(id: string): GlobalListenerValue | undefined {
    return this.all.find((listener) => listener.id === id);
  }

  of(event: TaskListenerEvent): readonly GlobalListenerValue[] {
    return this.all.filter(({ eventTypes }) => eventTypes.includes(event) || eventTypes.includes('all'));
  }

  hasApplied(changeKey: Key): boolean {
    return changeKey <= this.#row.value.lastChangeKey;
  }

  /** Applies a change that was made through the API. `listener` is undefined for a deletion. */
  change(changeKey: Key, id: string, listener: GlobalListenerValue | undefined): void {
    const others = this.all.filter((other) => other.id !== id);
    const listeners = listener === undefined ? others : inRunningOrder([...others, listener]);
    this.#row.put({ listeners, lastChangeKey: changeKey });
  }

  /** Replaces the configured listeners. A configured listener also replaces an API listener with the same id. */
  configure(configured: readonly GlobalListenerValue[]): void {
    const ids = new Set(configured.map(({ id }) => id));
    const others = this.all.filter(({ id, source }) => source === 'API' && !ids.has(id));
    this.#row.put({ ...this.#row.value, listeners: inRunningOrder([...others, ...configured]) });
  }
}
