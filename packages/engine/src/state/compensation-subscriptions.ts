/** The completed activities that can still be compensated, and those whose handlers are running (spec 30 §1.2). */
import { isKey, NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const compensationSubscription = object((field) => ({
  key: field.key(),
  value: field.object(VALUE_TYPES.COMPENSATION_SUBSCRIPTION.value),
}));
export type CompensationSubscription = Infer<typeof compensationSubscription>;

type Subscriptions = Generator<CompensationSubscription, void, undefined>;

/** Stores the compensation subscriptions. The table may change while the result of a query is iterated. */
export class CompensationSubscriptions {
  readonly table: Table<CompensationSubscription>;
  readonly #openByScope = openBy(({ value }) => value.compensableActivityScopeKey);
  readonly #openByActivity = openBy(({ value }) =>
    activityInScope(value.compensableActivityScopeKey, value.compensableActivityId),
  );
  readonly #openByActivityInstance = openBy(({ value }) => value.compensableActivityInstanceKey);
  readonly #byThrowEvent = byKey(({ value }) => value.throwEventInstanceKey);
  readonly #byHandler = byKey(({ value }) => value.compensationHandlerInstanceKey);

  constructor(tables: TableSet) {
    this.table = tables.table('compensation-subscriptions', entityCodec(compensationSubscription), [
      this.#openByScope,
      this.#openByActivity,
      this.#openByActivityInstance,
      this.#byThrowEvent,
      this.#byHandler,
    ]);
  }

  get isEmpty(): boolean {
    return this.table.size === 0;
  }

  /**
   * Yields the open compensation subscriptions in a scope instance and in its completed inner scopes. The subscriptions inside an
   * inner scope come before that scope's own subscription, through which they are found. So a caller may delete subscriptions in
   * this order, stop early, and still find the rest later.
   * @param activityId restricts the result to this activity of the scope and its contents
   */
  *openIn(scopeKey: Key, activityId?: string): Subscriptions {
    const keys =
      activityId === undefined
        ? this.#openByScope.keysOf(scopeKey)
        : this.#openByActivity.keysOf(activityInScope(scopeKey, activityId));
    for (const subscription of this.#all(keys)) {
      yield* this.openIn(subscription.value.compensableActivityInstanceKey);
      yield subscription;
    }
  }

  /** Yields the open subscriptions of one activity in the scopes that have completed directly inside this scope. */
  *openInCompletedChildren(scopeKey: Key, activityId: string): Subscriptions {
    for (const { value } of this.#all(this.#openByScope.keysOf(scopeKey))) {
      yield* this.openIn(value.compensableActivityInstanceKey, activityId);
    }
  }

  hasOpenIn(scopeKey: Key): boolean {
    return !this.#openByScope.isEmpty(scopeKey);
  }

  /** The id of an activity instance that has completed, if it can still be compensated. */
  completedActivityId(activityInstanceKey: Key): string | undefined {
    const [subscription] = this.#all(this.#openByActivityInstance.keysOf(activityInstanceKey));
    return subscription?.value.compensableActivityId;
  }

  /** Yields the subscriptions whose handlers a throw event waits for. */
  takenBy(throwEventInstanceKey: Key): Subscriptions {
    return this.#all(this.#byThrowEvent.keysOf(throwEventInstanceKey));
  }

  isWaiting(throwEventInstanceKey: Key): boolean {
    return !this.#byThrowEvent.isEmpty(throwEventInstanceKey);
  }

  ofHandler(elementInstanceKey: Key): CompensationSubscription | undefined {
    if (this.isEmpty) return undefined;
    const key = this.#byHandler.first(elementInstanceKey);
    return key !== undefined && isKey(key) ? this.table.get(key) : undefined;
  }

  /** Yields the subscriptions that become unreachable when this element instance ends. */
  *endingWith(elementInstanceKey: Key): Subscriptions {
    yield* this.takenBy(elementInstanceKey);
    if (this.#openByActivityInstance.isEmpty(elementInstanceKey)) yield* this.openIn(elementInstanceKey);
  }

  *#all(keys: Iterable<number>): Subscriptions {
    for (const key of keys) if (isKey(key)) yield this.table.getOrThrow(key);
  }
}

function openBy<Group extends string | number>(
  groupOf: (subscription: CompensationSubscription) => Group,
): GroupIndex<CompensationSubscription, Group> {
  return new GroupIndex((subscription) =>
    subscription.value.throwEventInstanceKey === NO_KEY ? groupOf(subscription) : undefined,
  );
}

function byKey(
  keyOf: (subscription: CompensationSubscription) => Key,
): GroupIndex<CompensationSubscription, number> {
  return new GroupIndex((subscription) => (keyOf(subscription) === NO_KEY ? undefined : keyOf(subscription)));
}

function activityInScope(scopeKey: Key, activityId: string): string {
  return `${scopeKey} ${activityId}`;
}
