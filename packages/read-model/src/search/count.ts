/**
 * Counts the rows that match a search. One function counts them all, and another stops early to check whether there are only a
 * few.
 */
import { MAX_TRIED_ROWS } from '../limits.js';
import { IS_READ, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import type { Condition } from './field.js';

export function countOf(database: Database, { sql, parameters }: Condition): number {
  return database.prepare<{ n: number }>(`SELECT count(*) AS n FROM (${sql})`).get(...parameters)?.n ?? 0;
}

/** Whether all rows that meet a condition can be found by reading at most `rows` rows. */
export function areFew(
  database: Database,
  table: string,
  { sql, parameters }: Condition,
  rows = MAX_TRIED_ROWS,
): boolean {
  const count = database.prepare(`SELECT count(*) FROM ${table} WHERE ${IS_READ} AND ${sql}`);
  return withinRows(rows, () => count.get(...parameters)) !== undefined;
}
