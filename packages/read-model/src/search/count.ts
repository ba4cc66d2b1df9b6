/** Counts rows, either all of them or only far enough to know that they are few. */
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
