/** Stores the signal subscriptions of waiting elements and of process start events (spec 12 §12.13). */
import { VALUE_TYPES, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { tenantScoped } from './process-definition.js';
import { compareStoredText } from './storage-order.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';
import { UniqueIndex } from './table/unique-index.js';

export const signalSubscription = object((field) => ({
  key: field.key(),
  value: field.object(VALUE_TYPES.SIGNAL_SUBSCRIPTION.value),
}));
export type SignalSubscription = Infer<typeof signalSubscription>;

/** The element instance that waits, or the process definition that the signal starts. */
export function subscriberOf({ value }: SignalSubscription): Key {
  return value.catchEventInstanceKey > 0 ? value.catchEventInstanceKey : value.processDefinitionKey;
}

export class SignalSubscriptions {
  readonly table: Table<SignalSubscription>;
  readonly #bySignalName = new GroupIndex<SignalSubscription, string>(({ value }) =>
    tenantScoped(value.tenantId, value.signalName),
  );
  readonly #bySubscriber = new UniqueIndex<SignalSubscription>((subscription) => ({
    scopeKey: subscriberOf(subscription),
    name: subscription.value.signalName,
  }));

  constructor(tables: TableSet) {
    this.table = tables.table('signal-subscriptions', entityCodec(signalSubscription), [
      this.#bySignalName,
      this.#bySubscriber,
    ]);
  }

  find(subscriberKey: Key, signalName: string): SignalSubscription | undefined {
    return this.table.find(this.#bySubscriber.find(subscriberKey, signalName));
  }

  /** Returns a copy of the tenant's subscriptions to a signal, ascending by subscriber key. */
  ofSignal(signalName: string, tenantId: string): readonly SignalSubscription[] {
    return [...this.#bySignalName.keysOf(tenantScoped(tenantId, signalName))]
      .flatMap((key) => this.table.find(key) ?? [])
      .sort((a, b) => subscriberOf(a) - subscriberOf(b));
  }

  /** Returns the subscriptions to a signal within a range of subscription keys, in ascending key order. */
  ofSignalBetween(
    signalName: string,
    tenantId: string,
    firstKey: Key,
    lastKey: Key,
  ): readonly SignalSubscription[] {
    const keys: number[] = [];
    for (const key of this.#bySignalName.keysOf(tenantScoped(tenantId, signalName), firstKey)) {
      if (key > lastKey) break;
      keys.push(key);
    }
    return keys.flatMap((key) => this.table.find(key) ?? []);
  }

  oldestOf(signalName: string, tenantId: string): SignalSubscription | undefined {
    return this.table.find(this.#bySignalName.first(tenantScoped(tenantId, signalName)));
  }

  /** Returns the subscriptions of an element instance or a process definition, by signal name in storage order. */
  ofSubscriber(subscriberKey: Key): readonly SignalSubscription[] {
    if (!this.#bySubscriber.hasAny(subscriberKey)) return [];
    return this.#bySubscriber
      .keysOf(subscriberKey)
      .flatMap((key) => this.table.find(key) ?? [])
      .sort((a, b) => compareStoredText(a.value.signalName, b.value.signalName));
  }
}
