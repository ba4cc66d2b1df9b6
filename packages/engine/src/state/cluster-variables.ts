/** The cluster variables (spec 30 §10). Every partition has all of them. */
import { isKey, VALUE_TYPES, type JsonText, type Key, type ValueOf } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { tenantScoped } from './process-definition.js';
import { GroupIndex } from './table/group-index.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

type ClusterVariable = ValueOf<'CLUSTER_VARIABLE'>;

/** The tenant id of global variables. */
export const GLOBAL = '';

const lastChange = object((field) => ({ key: field.key() }));

const ONLY_ROW = 'partition';

export class ClusterVariables {
  readonly #byName = new GroupIndex<ClusterVariable, string>(({ tenantId, name }) =>
    tenantScoped(tenantId, name),
  );
  readonly #byTenant = new GroupIndex<ClusterVariable, string>(({ tenantId }) => tenantScoped(tenantId, ''));
  /** The variables, by the key of the event that set their value. */
  readonly table: Table<ClusterVariable>;
  readonly #lastChange: StringTable<Infer<typeof lastChange>>;

  constructor(tables: TableSet) {
    this.table = tables.table(
      'cluster-variables',
      entityCodec(
        VALUE_TYPES.CLUSTER_VARIABLE.value,
        ({ value, metadata }) => value.length + metadata.length,
      ),
      [this.#byName, this.#byTenant],
    );
    this.#lastChange = tables.stringTable('cluster-variables-last-change', entityCodec(lastChange));
  }

  get(tenantId: string, name: string): JsonText | undefined {
    return this.find(tenantId, name)?.value;
  }

  find(tenantId: string, name: string): ClusterVariable | undefined {
    const key = this.#byName.first(tenantScoped(tenantId, name));
    return key === undefined ? undefined : this.table.getOrThrow(key);
  }

  namesOf(tenantId: string): readonly string[] {
    return [...this.#byTenant.keysOf(tenantScoped(tenantId, ''))].map(
      (key) => this.table.getOrThrow(key).name,
    );
  }

  *all(): Generator<{ readonly key: Key; readonly value: ClusterVariable }> {
    for (const [key, value] of this.table.entries()) if (isKey(key)) yield { key, value };
  }

  /** Whether a change has already been applied. One partition makes all changes, so their keys ascend. */
  hasApplied(changeKey: Key): boolean {
    return changeKey <= (this.#lastChange.get(ONLY_ROW)?.key ?? 0);
  }

  put(changeKey: Key, variable: ClusterVariable): void {
    this.delete(changeKey, variable);
    this.table.put(changeKey, variable);
  }

  delete(changeKey: Key, { tenantId, name }: ClusterVariable): void {
    const key = this.#byName.first(tenantScoped(tenantId, name));
    if (key !== undefined) this.table.delete(key);
    // The stored key of the last change must not decrease. A newly added partition may receive the copy of an old value after a
    // newer change.
    if (!this.hasApplied(changeKey)) this.#lastChange.put(ONLY_ROW, { key: changeKey });
  }
}
