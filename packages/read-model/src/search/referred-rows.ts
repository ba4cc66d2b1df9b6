/** Turns a condition on a referred table, such as the process of an instance, into a condition on the column that refers to it. */
import { IS_READ } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { areFew } from './count.js';
import { type Condition, type Reference, type Source, valueOf } from './field.js';
import { ALWAYS, join, NEVER } from './sql-conditions.js';

/** Up to this many keys are written into a condition. For more, the condition has a subquery. */
export const MAX_LISTED = 50;

/**
 * Returns an SQL condition that is true if a foreign key column refers to a row that meets `condition`. If only a few rows meet
 * it, their keys are written into the SQL. The column must always refer to an existing row.
 * @param table the table that has the column. If it is given and most rows match, `condition` is tested for each of its rows
 * instead.
 */
export function within(
  database: Database,
  source: Source,
  condition: (expression: string) => Condition,
  table?: string,
): Condition {
  if (typeof source === 'string') return condition(source);
  if (source.isOptional === true) return withinOptional(database, source, condition);
  if (table !== undefined && holdsForMost(database, source, condition))
    return condition(valueOf(source, table));
  const inner = within(database, source.of, condition);
  if (inner.sql === ALWAYS.sql || holdsForAll(database, source, inner)) return ALWAYS;
  const sql = `SELECT ${source.key} AS key FROM ${source.table} WHERE ${IS_READ} AND ${inner.sql}`;
  const keys = database.prepare<{ key: number }>(`${sql} LIMIT ${MAX_LISTED + 1}`).all(...inner.parameters);
  const [first] = keys;
  if (first === undefined) return NEVER;
  if (keys.length === 1) return { sql: `${source.column} = ${first.key}`, parameters: [] };
  if (keys.length > MAX_LISTED) {
    // For `IN (subquery)`, SQLite first builds the list of all matching keys. That takes too long if many process instances
    // match, so `EXISTS` is used for them.
    return source.table === 'processInstances' && !areFew(database, source.table, inner)
      ? {
          sql: `EXISTS (${sql} AND ${source.table}.${source.key} = ${source.column})`,
          parameters: inner.parameters,
        }
      : { sql: `${source.column} IN (${sql})`, parameters: inner.parameters };
  }
  return { sql: `${source.column} IN (${keys.map((row) => row.key).join(', ')})`, parameters: [] };
}

function withinOptional(
  database: Database,
  { isOptional: _isOptional, ...source }: Reference,
  condition: (expression: string) => Condition,
): Condition {
  const ofReferred = within(database, source, condition);
  const { sql, parameters } = condition('NULL');
  const holdsForNull = database.prepare(`SELECT 1 WHERE ${sql}`).get(...parameters) !== undefined;
  return holdsForNull
    ? join([{ sql: `${source.column} IS NULL`, parameters: [] }, ofReferred], 'OR')
    : join([{ sql: `${source.column} IS NOT NULL`, parameters: [] }, ofReferred], 'AND');
}

/**
 * Whether more than half of the processes, but not all, meet a condition. Most rows then meet it too. Scanning the rows in the
 * requested sort order then fills a page faster than looking them up by process.
 */
function holdsForMost(
  database: Database,
  { table, of }: Reference,
  condition: (expression: string) => Condition,
): boolean {
  if (typeof of !== 'string') return holdsForMost(database, of, condition);
  if (table !== 'processes') return false;
  const { sql, parameters } = condition(of);
  const row = database
    .prepare<{ n: number | null; total: number }>(`SELECT sum(${sql}) AS n, count(*) AS total FROM processes`)
    .get(...parameters);
  const [n, total] = [row?.n ?? 0, row?.total ?? 0];
  return n < total && 2 * n > total;
}

/**
 * Whether every row of the referenced table meets a condition, so that the rows that refer to it need no check. This is common,
 * because most installations have only one tenant or one process.
 */
function holdsForAll(database: Database, { table }: Reference, { sql, parameters }: Condition): boolean {
  if (table !== 'processes') return false;
  return (
    database.prepare(`SELECT 1 FROM ${table} WHERE NOT (${sql}) LIMIT 1`).get(...parameters) === undefined
  );
}
