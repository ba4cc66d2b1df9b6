/**
 * PURGE PURGED: all rows are removed (ADR 154). Partitions that share a file come to the event one after the other. The first one
 * empties the file. What the others have before their own event is obsolete then, and they write none of it.
 */
import type { Database } from '../storage/sqlite.js';
import { TABLE_RULES } from '../storage/table-rules.js';

export interface Purge {
  /** 0 if there was none. */
  readonly changeId: number;
  /** Higher than the key of anything that was deployed before, and lower than any later one. */
  readonly key: number;
}

/** With the column that has the key of the resource. Their rows are written at once, before a partition notices a purge. */
const DEPLOYED_TABLES = {
  definitions: 'key',
  elements: 'definition',
  decisionRequirements: 'key',
  decisions: 'key',
  forms: 'key',
  linkedResources: 'key',
  deployedFiles: 'key',
  resources: 'key',
} as const;

/** SQL for the change id of the latest purge that any partition of the file has come to; 0 if there was none. */
export const LATEST_PURGE_ID = '(SELECT coalesce(max(purgeId), 0) FROM partitions)';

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
  for (const [table, column] of Object.entries(DEPLOYED_TABLES)) {
    database.prepare(`DELETE FROM ${table} WHERE ${column} < ?`).run(key);
  }
}
