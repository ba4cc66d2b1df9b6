/**
 * Merges the rows of an older read model file, which is attached as `older`, into the current file.
 * If both files have a row for an entity, the current row stays, and only a missing start is copied from the older row.
 * The older row wins only if it has the entity's real end, while the current file has merely guessed that end.
 */
import { ALL_ENTITIES } from '../../entities/entities.js';
import { MERGE_RULES } from '../../entities/table-rules.js';
import type { Database } from '../../storage/sqlite.js';
import { columnsOf, counterColumnsOf } from '../../storage/table-columns.js';
import { recount } from '../recount.js';
import { currentId } from './merge-statements.js';
import { HISTORY_TABLES, isOwnNumber, NUMBERED_TABLES, referencedTable } from './merged-tables.js';

export interface MergeResult {
  /** The process instances that the current file did not have. */
  readonly addedInstances: number;
  /** The number of added instances whose outcome is unknown, because the older file does not record their end either. */
  readonly unknownOutcomes: number;
}

/**
 * Merges the rows of the older file into the current one, and must run inside a transaction. The keys of the added instances are
 * left in `temp.addedInstances`, where the `completeRows` hooks of the entities read them.
 */
export function mergeRows(database: Database, nowMs: number): MergeResult {
  database.exec(`CREATE TEMP TABLE addedInstances AS
    SELECT key FROM older.processInstances WHERE key NOT IN (SELECT key FROM main.processInstances)`);
  for (const [table, { id, uniqueKey }] of Object.entries(NUMBERED_TABLES)) {
    insertMissingRows(database, table);
    const isSame = uniqueKey.map((column) => `n.${column} = ${valueOf(table, column)}`).join(' AND ');
    database.exec(`
      CREATE TEMP TABLE ${table}Ids (olderId INTEGER PRIMARY KEY, id INTEGER NOT NULL);
      INSERT INTO ${table}Ids (olderId, id) SELECT o.${id}, n.${id} FROM older.${table} o JOIN main.${table} n ON ${isSame}`);
  }
  for (const { restoring } of ALL_ENTITIES.toReversed()) restoring.removeGuesses?.(database);
  for (const table of HISTORY_TABLES) insertMissingRows(database, table);
  for (const { restoring } of ALL_ENTITIES) restoring.completeRows?.(database, nowMs);
  recount(database);
  raiseSums(database);
  const counts = database
    .prepare<{ added: number; unknown: number }>(
      `SELECT count(*) AS added, total(isOutcomeUnknown) AS unknown
       FROM main.processInstances WHERE key IN addedInstances`,
    )
    .get();
  return { addedInstances: counts?.added ?? 0, unknownOutcomes: counts?.unknown ?? 0 };
}

function insertMissingRows(database: Database, table: string): void {
  const rule = MERGE_RULES[table];
  const only = rule?.kind === 'history' ? rule.only : undefined;
  const olderColumns = columnsOf(database, table, 'older');
  const columns = columnsOf(database, table).filter(
    (column) => olderColumns.includes(column) && !isOwnNumber(table, column),
  );
  database.exec(`INSERT OR IGNORE INTO main.${table} (${columns.join(', ')})
    SELECT ${columns.map((column) => valueOf(table, column)).join(', ')}
    FROM older.${table} o WHERE ${only ?? 'true'}`);
}

/** SQL for the value that a column of the older row `o` gets in the current file. */
function valueOf(table: string, column: string): string {
  // A resource that only the older file has is marked as deleted, because the current file has every resource that is still
  // deployed.
  if (column === 'isDeleted') return '1';
  const referenced = referencedTable(table, column);
  return referenced === undefined ? `o.${column}` : currentId(referenced, column);
}

/**
 * Updates the statistics counters after a merge, by raising each to its highest known value. The counters of the two files are
 * not added up, because both may have counted the same record.
 */
function raiseSums(database: Database): void {
  for (const [table, rule] of Object.entries(MERGE_RULES)) {
    if (rule.kind !== 'sums' || rule.lowerBounds === undefined) continue;
    database.exec(
      `INSERT INTO main.${table} (${counterColumnsOf(database, table)})
       SELECT * FROM (${rule.lowerBounds}) WHERE true ON CONFLICT DO UPDATE SET n = max(n, excluded.n)`,
    );
  }
}
