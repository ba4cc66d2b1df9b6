/** Statements that several entities use when an older file is merged. The older row is called `o`, and the current row `n`. */
import { NO_CATCH_EVENT_FOUND } from '@grevy/protocol';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE, TERMINATED } from '../../storage/states.js';

/**
 * Returns SQL that translates an id from the older database file into the current file's id for the same row of a lookup table.
 * The id is read from the given column of the older row `o`.
 */
export function currentId(numberedTable: string, column: string): string {
  return `(SELECT id FROM ${numberedTable}Ids WHERE olderId = o.${column})`;
}

/**
 * Marks rows of the older database file as ended, if they are still open there but are missing from the current file.
 * @param changes the SQL assignments that end a row
 */
export function endOlderRows(older: Database, table: string, isOpen: string, changes: string): void {
  older.exec(
    `UPDATE ${table} SET ${changes} WHERE ${isOpen} AND key NOT IN (SELECT key FROM newer.${table})`,
  );
}

/** An assignment for `endOlderRows`: the row ends at the last record of the current file. */
export const UNTIL_NOW = `until = (SELECT position FROM newer.partitions WHERE id = key / ${KEYS_PER_PARTITION})`;

/** The assignments for `endOlderRows` that terminate a process instance or an element instance with an unknown outcome. */
export function terminatedUnseen(nowMs: number): string {
  return `state = ${TERMINATED}, isOutcomeUnknown = 1, endedMs = ${nowMs}, ${UNTIL_NOW}, incidents = 0, tokens = NULL`;
}

/**
 * Selects the keys of the process or element instances whose outcome is unknown in the current file, but recorded in the older
 * file.
 */
export function guessedKeys(table: 'processInstances' | 'elementInstances'): string {
  return `SELECT key FROM main.${table} n JOIN older.${table} o USING (key)
    WHERE n.isOutcomeUnknown AND NOT o.isOutcomeUnknown AND o.state <> ${ACTIVE}`;
}

/**
 * Removes jobs or user tasks from the current database file if the older file, which is being merged into it, has recorded how
 * they really ended. This applies only if the outcome of their element instance is unknown in the current file and known in the
 * older one.
 */
export function removeGuessedWork(database: Database, table: 'jobs' | 'userTasks'): void {
  database.exec(`DELETE FROM main.${table} WHERE elementInstance IN (${guessedKeys('elementInstances')})
    AND key IN (SELECT key FROM older.${table} WHERE endedMs IS NOT NULL)`);
}

/** Changes the current rows that the older file has too. */
export function updateFromOlder(database: Database, table: string, changes: string, condition: string): void {
  database.exec(
    `UPDATE main.${table} AS n SET ${changes} FROM older.${table} o WHERE o.key = n.key AND ${condition}`,
  );
}

/**
 * An SQL condition for `updateFromOlder`. It matches an instance whose start is missing from the current database file (`n`),
 * because it began during a gap in the history, but is recorded in the older file (`o`).
 */
export const LACKS_START = 'n.since = 0 AND o.since > 0';

/**
 * Fills in the element of the rows that still have the placeholder element ID `NO_CATCH_EVENT_FOUND`. The records of an uncaught
 * BPMN error carry this placeholder, and the real element is taken from the row's element instance. That was not possible earlier
 * if a gap in the history had hidden the element instance.
 * @returns the keys of the changed rows
 */
export function nameUnknownElements(
  database: Database,
  table: 'jobs' | 'userTasks' | 'incidents',
): readonly number[] {
  const update = `UPDATE main.${table} AS n SET element = i.element FROM main.elementInstances i
    WHERE i.key = n.elementInstance AND n.element IN (SELECT id FROM main.elements WHERE elementId = ?) RETURNING key`;
  return database
    .prepare<{ key: number }>(update)
    .all(NO_CATCH_EVENT_FOUND)
    .map(({ key }) => key);
}
