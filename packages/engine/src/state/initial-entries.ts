/**
 * The configuration can list initial users, roles and other identity entries. This remembers which of them have ever existed, so
 * that partition 1 does not create one again after it was deleted (ADR 145).
 */
import { idOfEntity, qualifiedId, type IdentityEntity } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { subjectOf } from './identities.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

/** A row has no fields, because only its ID matters. */
const remembered = object(() => ({}));

/**
 * The ID of a marker row, which shows that deletions of initial entries are being tracked. If the row is missing, such entries
 * may have been deleted without a trace.
 */
export const TRACKING_ID = 'TRACKING';

/**
 * Returns the ID under which an entry is remembered. Settings cannot name an authorization's key, so its owner and resource
 * identify it.
 */
export function initialIdOf(entity: IdentityEntity): string {
  return entity.type === 'AUTHORIZATION'
    ? qualifiedId(entity.type, subjectOf(entity) ?? '')
    : idOfEntity(entity);
}

export function idOfRestoreToken(token: string): string {
  return qualifiedId('RESTORE', token);
}

export class InitialEntries {
  readonly #table: StringTable<Infer<typeof remembered>>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('initial-entries', entityCodec(remembered));
  }

  has(id: string): boolean {
    return this.#table.has(id);
  }

  remember(ids: readonly string[]): void {
    for (const id of ids) this.#table.put(id, {});
  }
}
