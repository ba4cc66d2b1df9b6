/** Counts the rows of a query. */
import type { Database } from '../storage/sqlite.js';
import type { Condition } from './field.js';

export function countOf(database: Database, { sql, parameters }: Condition): number {
  return database.prepare<{ n: number }>(`SELECT count(*) AS n FROM (${sql})`).get(...parameters)?.n ?? 0;
}
