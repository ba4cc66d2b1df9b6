/** Stores how far a partition has got with the latest purge, which deletes all data of the cluster (ADR 154). */
import { NO_KEY } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const purgeStatus = object((field) => ({
  /** The change ids of the last CLEARED, PURGED and COMPLETED events. Each is 0 if there has been no such event. */
  clearedId: field.long(0),
  purgedId: field.long(0),
  completedId: field.long(0),
  /** The key of the last PURGED event. */
  purgedKey: field.key(NO_KEY),
  /** The log position of the command that last deleted the state. */
  commandPosition: field.long(0),
}));
export type PurgeStatus = Infer<typeof purgeStatus>;

const ONLY_ROW = 'partition';
const NEVER_PURGED = purgeStatus.create({});

export class Purges {
  readonly #table: StringTable<PurgeStatus>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('purges', entityCodec(purgeStatus));
  }

  get status(): PurgeStatus {
    return this.#table.get(ONLY_ROW) ?? NEVER_PURGED;
  }

  update(changes: Partial<PurgeStatus>): void {
    this.#table.put(ONLY_ROW, { ...this.status, ...changes });
  }
}
