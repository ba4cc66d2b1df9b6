/**
 * The columns that released tables have gained (ADR 49). A rolled-back broker does not write them, so each has to be right with
 * its default. `rollback.test.ts` checks that the previous release tolerates them.
 */
import type { Database } from './sqlite.js';
import { columnsOf } from './table-columns.js';
import { inTransaction } from './transaction.js';

interface AddedColumn {
  readonly table: string;
  readonly name: string;
  /** The SQL definition of the column, such as `TEXT` or `INTEGER NOT NULL DEFAULT 0`. */
  readonly definition: string;
}

export const ADDED_COLUMNS: readonly AddedColumn[] = [
  { table: 'clusterVariables', name: 'refersToSecrets', definition: 'INTEGER NOT NULL DEFAULT 0' },
  { table: 'partitions', name: 'deadlocksPosition', definition: 'INTEGER NOT NULL DEFAULT 0' },
  { table: 'variables', name: 'valueBlock', definition: 'INTEGER NOT NULL DEFAULT 0' },
  { table: 'variables', name: 'writer', definition: 'INTEGER' },
  { table: 'formerValues', name: 'writer', definition: 'INTEGER' },
  { table: 'messages', name: 'publisher', definition: 'TEXT' },
  { table: 'instanceRestarts', name: 'restoredProgress', definition: 'TEXT' },
  { table: 'instanceRestarts', name: 'restoredActivities', definition: 'TEXT' },
  { table: 'instanceRestarts', name: 'notice', definition: 'TEXT' },
];

export function addColumns(database: Database, columns: readonly AddedColumn[]): void {
  const missing = () => columns.filter(({ table, name }) => !columnsOf(database, table).includes(name));
  if (missing().length === 0) return;
  // Another partition may add them at the same time, so the columns are read again under the lock.
  inTransaction(database, () => {
    for (const { table, name, definition } of missing())
      database.exec(`ALTER TABLE ${table} ADD COLUMN ${name} ${definition}`);
  });
}
