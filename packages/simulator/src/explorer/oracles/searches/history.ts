/** The events of all partitions up to one point in time, from which the expected items are computed. */
import type { AnyRecord, Key, RecordOf, ValueType } from '@grevy/protocol';
import { type Group, groupsOf } from './item.js';

export class History {
  readonly events: readonly AnyRecord[];
  readonly #byType: ReadonlyMap<ValueType, readonly AnyRecord[]>;
  readonly #computed = new Map<unknown, unknown>();

  constructor(readonly records: readonly AnyRecord[]) {
    this.events = records.filter(({ recordType }) => recordType === 'EVENT');
    const groups = groupsOf(this.events, ({ valueType }) => valueType);
    this.#byType = new Map(groups.map((events) => [events[0].valueType, events]));
  }

  eventsOf<Type extends ValueType>(valueType: Type): readonly RecordOf<Type>[] {
    return (this.#byType.get(valueType) ?? []) as readonly RecordOf<Type>[];
  }

  /** Returns the client command that caused the event, or undefined if the event did not come from a client command. */
  requestOf({ partitionId, sourceRecordPosition }: AnyRecord): AnyRecord | undefined {
    return this.records.find(
      (each) =>
        each.position === sourceRecordPosition &&
        each.partitionId === partitionId &&
        each.sourceRecordPosition <= 0,
    );
  }

  /** Returns the events of a value type, grouped by key. */
  lifeCyclesOf<Type extends ValueType>(valueType: Type): readonly Group<RecordOf<Type>>[] {
    return groupsOf(this.eventsOf(valueType), ({ key }) => key);
  }

  /** Whether the history of this process instance or process definition was deleted. */
  isDeleted(key: Key): boolean {
    return this.computed(deletedKeys).has(key);
  }

  /** Returns the result of a computation over this history, and caches it by function. */
  computed<Result>(compute: (history: History) => Result): Result {
    if (!this.#computed.has(compute)) this.#computed.set(compute, compute(this));
    return this.#computed.get(compute) as Result;
  }
}

function deletedKeys(history: History): ReadonlySet<Key> {
  const deletions = history.eventsOf('HISTORY_DELETION').map(({ value }) => value);
  return new Set(
    deletions
      .filter(({ resourceType }) => resourceType !== 'DECISION_INSTANCE')
      .map((each) => each.resourceKey),
  );
}
