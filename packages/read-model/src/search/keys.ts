/** The keys of a page, with the values that it is sorted by as `s0`, `s1`, …: SQLite sorts them. */
import { manyRows } from '../storage/many-rows.js';
import type { Database, SqlRow, SqlValue } from '../storage/sqlite.js';
import { ALWAYS, join } from './sql-conditions.js';
import { behind, type Criterion } from './cursor.js';
import type { Condition, Entity } from './entity.js';

export interface KeyPage {
  /** Values of the row before the page; undefined to begin with the first one. */
  readonly start: readonly SqlValue[] | undefined;
  /** Rows to leave out. */
  readonly from?: number;
  readonly limit: number;
  /** Whether the matching rows are to be found first and then sorted, whatever index has the order. */
  readonly isSorted?: boolean;
}

export function keysOf(
  database: Database,
  { table }: Entity,
  matching: Condition,
  order: readonly Criterion[],
  { start, from = 0, limit, isSorted = false }: KeyPage,
): SqlRow[] {
  const { sql, parameters } = join([matching, start === undefined ? ALWAYS : behind(order, start)], 'AND');
  const values = Object.fromEntries(order.map(({ value }, index) => [`s${index}`, value]));
  // No index has what follows a plus.
  const sign = isSorted ? '+' : '';
  const sorting = order
    .map(({ value, isDescending }) => `${sign}${value}${isDescending ? ' DESC' : ''}`)
    .join(', ');
  const rest = `FROM ${table} WHERE ${sql} ORDER BY ${sorting} LIMIT ? OFFSET ?`;
  return manyRows(database, { key: 'key', ...values }, rest, [...parameters, limit, from]);
}
