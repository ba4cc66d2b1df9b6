/**
 * PURGE PURGED: all rows are removed (ADR 154). Partitions that share a file come to the event one after the other. The first one
 * empties the file. What the others have before their own event is obsolete then, and they write none of it.
 */
import { TABLE_RULES } from '../entities/table-rules.js';
import type { Purge } from '../restoring/running-state.js';
import { LATEST_PURGE_ID } from '../storage/shared-rows.js';
import type { Database } from '../storage/sqlite.js';

export function latestPurgeId(database: Database): number {
  return database.prepare<{ id: number }>(`SELECT ${LATEST_PURGE_ID} AS id`).get()?.id ?? 0;
}

/** Inside a transaction, which also stores the change id for the partition. */
export function removePurgedRows(database: Database, { changeId, key }: Purge): void {
  if (changeId > latestPurgeId(database)) {
    for (const table of Object.keys(TABLE_RULES)) {
      if (table !== 'partitions') database.exec(`DELETE FROM ${table}`);
    }
    return;
  }
  for (const [table, { resourceKey }] of Object.entries(TABLE_RULES)) {
    if (resourceKey !== undefined) database.prepare(`DELETE FROM ${table} WHERE ${resourceKey} < ?`).run(key);
  }
}
