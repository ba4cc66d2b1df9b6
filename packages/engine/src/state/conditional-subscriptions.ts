/** Stores the subscriptions of conditional events, for waiting elements and for process start events (spec 30 §3). */
import { isKey, NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import { MultiGroupIndex } from './table/multi-group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const conditionalSubscription = object((field) => ({
  key: field.key(),
  value: field.object(VALUE_TYPES.CONDITIONAL_SUBSCRIPTION.value),
  /**
   * The keys of the subscription's scope and its enclosing scopes, ending with the process instance. It is empty for a start
   * event.
   */
  scopeKeys: field.keys(),
}));
export type ConditionalSubscription = Infer<typeof conditionalSubscription>;

/** Stores the conditional subscriptions. Every query returns a copy, in the order in which the subscriptions were opened. */
export class ConditionalSubscriptions {
  readonly table: Table<ConditionalSubscription>;
  readonly #bySubscriber = new GroupIndex<ConditionalSubscription, number>(({ value }) =>
    value.scopeKey === NO_KEY ? value.processDefinitionKey : value.scopeKey,
  );
  readonly #byProcessInstance = new GroupIndex<ConditionalSubscription, number>(({ value }) =>
    value.scopeKey === NO_KEY ? undefined : value.processInstanceKey,
  );
  readonly #startEventsByTenant = new GroupIndex<ConditionalSubscription, string>(({ value }) =>
    value.scopeKey === NO_KEY ? value.tenantId : undefined,
  );
  /**
   * Indexes subscriptions by each enclosing scope and variable name, so that a write finds only the subscriptions at or below its
   * scope.
   */
  readonly #byVariable = new MultiGroupIndex<ConditionalSubscription>(({ value, scopeKeys }) =>
    scopeKeys.flatMap((scopeKey) => value.variableNames.map((name) => variableInScope(scopeKey, name))),
  );

  constructor(tables: TableSet) {
    this.table = tables.table('conditional-subscriptions', entityCodec(conditionalSubscription), [
      this.#bySubscriber,
      this.#byProcessInstance,
      this.#startEventsByTenant,
      this.#byVariable,
    ]);
  }

  hasAnyIn(processInstanceKey: Key): boolean {
    return this.table.size > 0 && !this.#byProcessInstance.isEmpty(processInstanceKey);
  }

  ofProcessInstance(processInstanceKey: Key): readonly ConditionalSubscription[] {
    return this.#all(this.#byProcessInstance.keysOf(processInstanceKey));
  }

  /** Returns the subscriptions of an element instance or a process definition. */
  ofSubscriber(subscriberKey: Key): readonly ConditionalSubscription[] {
    return this.table.size === 0 ? [] : this.#all(this.#bySubscriber.keysOf(subscriberKey));
  }

  ofStartEvents(tenantId: string): readonly ConditionalSubscription[] {
    return this.#all(this.#startEventsByTenant.keysOf(tenantId));
  }

  /** Returns the subscriptions in or below a scope whose conditions name the variable. */
  ofVariable(scopeKey: Key, name: string): readonly ConditionalSubscription[] {
    return this.#all(this.#byVariable.keysOf(variableInScope(scopeKey, name)));
  }

  #all(keys: Iterable<number>): readonly ConditionalSubscription[] {
    return [...keys].filter(isKey).map((key) => this.table.getOrThrow(key));
  }
}

function variableInScope(scopeKey: Key, name: string): string {
  return `${scopeKey} ${name}`;
}
