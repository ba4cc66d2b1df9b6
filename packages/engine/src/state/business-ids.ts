/**
 * The business ids of the running root instances (spec 30 §7.2). They are stored even if uniqueness is not enforced, so that
 * enforcing it can be switched on later, and replay does not depend on that setting.
 * An entry is added as soon as the instance is created, because another creation with the same id may be processed before its
 * activation. The partition that is responsible for an id also has entries for instances on other partitions.
 */
import { isKey, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const businessIdEntry = object((field) => ({
  tenantId: field.identifier(),
  bpmnProcessId: field.identifier(),
  businessId: field.identifier(),
}));
export type BusinessIdEntry = Infer<typeof businessIdEntry>;

export class BusinessIds {
  /** The business ids, by process instance key. */
  readonly #entries: Table<BusinessIdEntry>;
  readonly #byBusinessId = new GroupIndex<BusinessIdEntry, string>(businessIdText);

  constructor(tables: TableSet) {
    this.#entries = tables.table('business-ids', entityCodec(businessIdEntry), [this.#byBusinessId]);
  }

  /** Adds the entry of an instance, or moves it to another process. */
  put(processInstanceKey: Key, { tenantId, bpmnProcessId, businessId }: BusinessIdEntry): void {
    this.#entries.put(processInstanceKey, { tenantId, bpmnProcessId, businessId });
  }

  delete(processInstanceKey: Key): void {
    this.#entries.delete(processInstanceKey);
  }

  /** The instances of all versions of a process that have the business id, oldest first. */
  *instancesWith(entry: BusinessIdEntry): Generator<Key, void, undefined> {
    for (const key of this.#byBusinessId.keysOf(businessIdText(entry))) if (isKey(key)) yield key;
  }
}

export function businessIdText({ tenantId, bpmnProcessId, businessId }: BusinessIdEntry): string {
  return `${tenantId}\u0000${bpmnProcessId}\u0000${businessId}`;
}
