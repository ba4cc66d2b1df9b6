/** A place in a table or an index, as the values of the last entry that was read. It survives any write, and fits into JSON. */
import type { Database, SqlRow, SqlValue } from '../storage/sqlite.js';

/**
 * The column values of the last entry that was read. Strings are in hexadecimal, because the SQLite drivers alter some strings,
 * such as those with a NUL character.
 */
export type Place = readonly (null | number | string)[];

/** SQL for the columns from which `placeAt` reads a place. */
export function placeSql(terms: readonly string[]): string {
  return terms
    .map((term, index) => `iif(typeof(${term}) IN ('text', 'blob'), hex(${term}), ${term}) AS p${index}`)
    .join();
}

/** SQL for a parameter that gets a value of a place. */
export function parameterSql(value: Place[number], number: number): string {
  return typeof value === 'string' ? `(unhex(?${number}) || '')` : `?${number}`;
}

/** Returns the place of the query's entry number `count`, or undefined if the query has fewer entries. */
export function placeAt(
  database: Database,
  query: string,
  parameters: readonly SqlValue[],
  count: number,
): Place | undefined {
  const row = database.prepare<SqlRow>(`${query} LIMIT 1 OFFSET ${count - 1}`).get(...parameters);
  return row && (Object.values(row) as Place);
}
