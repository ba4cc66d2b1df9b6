/**
 * The idempotency keys with which this partition has started instances, stored under the key of their TAKEN event (ADR 120). An
 * entry is kept after its instance has ended.
 */
import { type IdempotencyKeyValue, VALUE_TYPES } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import { DueIndex } from './table/due-index.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

export type KeyScope = Pick<IdempotencyKeyValue, 'idempotencyHash' | 'tenantId'>;

export class IdempotencyKeys {
  readonly table: Table<IdempotencyKeyValue>;
  readonly deadlines = new DueIndex<IdempotencyKeyValue>(({ deadline }) => [deadline]);
  readonly #byHash = new GroupIndex<IdempotencyKeyValue, string>(({ idempotencyHash }) => idempotencyHash);

  constructor(tables: TableSet) {
    this.table = tables.table('idempotency-keys', entityCodec(VALUE_TYPES.IDEMPOTENCY_KEY.value), [
      this.#byHash,
      this.deadlines,
    ]);
  }

  /** Returns the unexpired entries of an idempotency key, one for each process that it has started. */
  takenWith({ idempotencyHash, tenantId }: KeyScope, now: number): readonly IdempotencyKeyValue[] {
    return [...this.#byHash.keysOf(idempotencyHash)]
      .map((key) => this.table.getOrThrow(key))
      .filter((entry) => entry.tenantId === tenantId && entry.deadline > now);
  }
}
