/** The outcome of a scenario so far, in a form that does not depend on keys or on the partition that stores an entity. */
import { type AnyRecord, type Key, keyToText } from '@grevy/protocol';
import { rowsOf } from '../../engine-rows.js';
import { kindOf } from '../../keys.js';
import type { Product } from '../../product.js';

const KEY_TEXT = /\b\d{16,17}\b/g;

/**
 * The fields by which an entity is recognized in two runs of a scenario, in which it has different keys. The values come from the
 * entity's first event, and are combined with the scenario step that created the entity.
 */
const NAMING_FIELDS = [
  'tenantId',
  'bpmnProcessId',
  'elementId',
  'targetElementId',
  'name',
  'messageName',
  'resourceName',
];
const OWNER_FIELDS = ['flowScopeKey', 'parentElementInstanceKey', 'elementInstanceKey', 'scopeKey'];

export class Outcome {
  readonly #names = new Map<string, string>();
  readonly #keys = new Map<string, string>();
  #recordCount = 0;
  /** The records of the last step. */
  records: readonly AnyRecord[] = [];

  constructor(readonly product: Product) {}

  /**
   * Gives each new entity in this scenario step's records a name that does not depend on its key, so that two runs can be
   * compared.
   */
  noteStep(step: number): void {
    this.records = this.product.records.slice(this.#recordCount);
    this.#recordCount += this.records.length;
    for (const record of this.records) {
      const kind = kindOf(record);
      if (kind !== undefined && !this.#names.has(keyToText(record.key)))
        this.#name(record, `${kind}@${step}`);
      if (record.valueType !== 'JOB_BATCH') continue;
      for (const { leaseToken, elementInstanceKey } of record.value.jobs)
        if (leaseToken !== '')
          this.#add(leaseToken, `lease@${step}(${this.#names.get(keyToText(elementInstanceKey))})`);
    }
  }

  /** Translates a key or a lease token to the one that identifies the same entity in the other run. */
  counterpartIn(other: Outcome, key: string): string | undefined {
    return other.#keys.get(this.#names.get(key) ?? '');
  }

  /** Returns comparable facts about the elements that ended in the last step, and about the current definitions and instances. */
  facts(): ReadonlySet<string> {
    const { product } = this;
    const fact = (key: Key, ...values: readonly unknown[]) =>
      `${this.#names.get(keyToText(key))} ${JSON.stringify(values).replaceAll(KEY_TEXT, 'KEY')}`;
    return new Set([
      ...this.records
        .filter(({ intent }) => /^ELEMENT_(COMPLETED|TERMINATED)$/.test(intent))
        .map(({ key, intent }) => fact(key, intent)),
      ...rowsOf(product, (state) => state.processDefinitions).map(({ key, value }) =>
        fact(key, value.version),
      ),
      ...rowsOf(product, (state) => state.elementInstances).map(({ key, state, value }) =>
        fact(key, state, value.elementId, value.version, value.businessId),
      ),
      ...product.partitionIds
        .flatMap((id) => [...product.stateOf(id).variables.entries()])
        .map(([, row]) => fact(row.scopeKey, row.name, row.value)),
      ...rowsOf(product, (state) => state.jobs).map(({ key, state, value }) =>
        fact(key, state, value.type, value.retries),
      ),
      ...rowsOf(product, (state) => state.userTasks.native).map(({ key, state, value }) =>
        fact(key, state, value.assignee),
      ),
      ...rowsOf(product, (state) => state.incidents).map(({ key, value }) => fact(key, value.errorType)),
      ...rowsOf(product, (state) => state.timers.table).map(({ key, value }) => fact(key, value.dueDate)),
      ...rowsOf(product, (state) => state.messages.table).map(({ key, correlatedProcessIds }) =>
        fact(key, ...correlatedProcessIds.toSorted()),
      ),
      ...rowsOf(product, (state) => state.suspensions.table).map(({ key }) => fact(key, 'suspended')),
    ]);
  }

  #name({ key, value }: AnyRecord, origin: string): void {
    const parts = Object.entries(value).flatMap(([field, content]: [string, unknown]) => {
      if (OWNER_FIELDS.includes(field)) return this.#names.get(keyToText(content as Key)) ?? [];
      return NAMING_FIELDS.includes(field) ? String(content) : [];
    });
    this.#add(keyToText(key), `${origin}(${parts.join(' ')})`);
  }

  #add(key: string, prefix: string): void {
    let index = 0;
    while (this.#keys.has(`${prefix}${index}`)) index += 1;
    this.#keys.set(`${prefix}${index}`, key);
    this.#names.set(key, `${prefix}${index}`);
  }
}
