/**
 * A position at which a scan of a table or an index can resume, given by the column values of the last entry that was read. It
 * stays valid when the table changes, and can be stored as JSON.
 */
import type { Database, SqlRow, SqlValue } from '../storage/sqlite.js';

/**
 * The column values of the last entry that was read. Strings are in hexadecimal, because the SQLite driver alters some strings,
 * such as those with a NUL character.
 */
export type Place = readonly (null | number | string)[];

/**
 * Returns the SQL select list that reads these columns as a `Place`, the position at which a scan can resume. Texts and blobs are
 * selected in hex.
 */
export function placeSql(terms: readonly string[]): string {
  return terms
    .map((term, index) => `iif(typeof(${term}) IN ('text', 'blob'), hex(${term}), ${term}) AS p${index}`)
    .join();
}

/**
 * Returns the SQL placeholder for one column value of a `Place`, the position at which a scan resumes. Strings are stored in hex
 * there, so the SQL decodes them.
 * @param number the number of the SQL parameter
 */
export function parameterSql(value: Place[number], number: number): string {
  return typeof value === 'string' ? `(unhex(?${number}) || '')` : `?${number}`;
}

/**
 * Returns the column values of the query's row number `count`, from which a scan can resume. Returns undefined if the query has
 * fewer rows.
 */
export function placeAt(
  database: Database,
  query: string,
  parameters: readonly SqlValue[],
  count: number,
): Place | undefined {
  const row = database.prepare<SqlRow>(`${query} LIMIT 1 OFFSET ${count - 1}`).get(...parameters);
  return row && (Object.values(row) as Place);
}
