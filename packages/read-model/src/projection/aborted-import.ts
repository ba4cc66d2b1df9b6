/**
 * Removes the rows of an aborted import (ADR 213): all instances and messages of the partition, which was empty before, and all
 * deployed resources. If partitions share a database file, a lagging partition may also remove the resources of a later import.
 * That is harmless, because it writes them again when it reaches that import.
 */
import { TABLE_RULES } from '../entities/table-rules.js';
import { recount } from '../restoring/recount.js';
import { WHILE_OPEN } from '../retention/table-rule.js';
import type { Database } from '../storage/sqlite.js';
import { INDEX_TABLES } from '../storage/variables/tables.js';

/**
 * The tables that an aborted import leaves unchanged. `commands` is kept as the record of who did what, including the import's
 * own commands. The other tables are kept because their entities remain in the engine.
 */
const KEPT_TABLES: readonly string[] = [
  'commands',
  'clusterVariables',
  'clusterVariableMetadata',
  'globalListeners',
];
const OTHER_IMPORTED_TABLES: readonly string[] = [
  'messages',
  'messageBusinessIds',
  'importParts',
  'documentReferences',
  ...INDEX_TABLES,
];

/** Removes the imported rows. It must run inside a transaction, after all earlier rows of the partition have been written. */
export function removeImportedRows(database: Database, partitionId: number): void {
  for (const [table, rule] of Object.entries(TABLE_RULES)) {
    const isImported =
      rule.ofInstance !== undefined || rule === WHILE_OPEN || OTHER_IMPORTED_TABLES.includes(table);
    if (isImported && rule.partition !== null && !KEPT_TABLES.includes(table))
      database.prepare(`DELETE FROM ${table} WHERE ${rule.partition} = ?`).run(partitionId);
    else if (rule.resourceKey !== undefined && table !== 'elements') database.exec(`DELETE FROM ${table}`);
  }
  // The rows of `elements` are not deleted, because other partitions have cached their ids. They are blanked instead, like the
  // elements of an unknown definition.
  database.exec('UPDATE elements SET name = NULL, type = NULL, source = NULL, target = NULL');
  recount(database);
}
