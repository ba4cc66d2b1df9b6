/** Removes the expired rows of one table in small steps. Each step reads only a bounded number of unexpired rows. */
import { CHECKED_ROWS_PER_CLEANUP, ROWS_PER_CLEANUP } from '../limits.js';
import type { Tables } from '../projection/tables.js';
import { primaryKeyOf } from '../storage/primary-key.js';
import type { SqlRow } from '../storage/sqlite.js';
import type { TableRule } from './table-rule.js';

/**
 * Removes some expired rows of a table.
 * @returns whether there may be more to remove
 */
export function removeFromTable(
  tables: Tables,
  table: string,
  { expired, isCheckedInParts, expiredDetails = {} }: TableRule & { readonly expired: string },
  beforeMs: number,
): boolean {
  const { statements } = tables;
  const key = primaryKeyOf({ prepare: (sql) => statements.prepared(sql) }, table);
  if (isCheckedInParts === true) return removeFromNextPart(tables, table, key, expired, beforeMs);
  const remove = (from: string, column: string) =>
    statements
      .prepared(
        `DELETE FROM ${from} WHERE (${column}) IN (SELECT ${key.join()} FROM ${table} WHERE ${expired} LIMIT ?2)`,
      )
      .run(beforeMs, ROWS_PER_CLEANUP);
  for (const [details, column] of Object.entries(expiredDetails)) remove(details, column);
  return Number(remove(table, key.join()).changes) === ROWS_PER_CLEANUP;
}

/**
 * Checks the next range of a table's keys for expired rows, removes them, and remembers where to continue. Expired rows are
 * usually adjacent, so the current cleanup goes on to the following range only if this range had some.
 */
function removeFromNextPart(
  { statements, nextCheckedKeys }: Tables,
  table: string,
  keyColumns: readonly string[],
  expired: string,
  beforeMs: number,
): boolean {
  const key = keyColumns.join();
  const from = nextCheckedKeys.get(table) ?? keyColumns.map(() => Number.MIN_SAFE_INTEGER);
  const rest = `SELECT ${key} FROM ${table} WHERE (${key}) >= (${from.map((_, index) => `?${index + 2}`).join()}) ORDER BY ${key}`;
  const next = statements
    .prepared<SqlRow>(`${rest} LIMIT 1 OFFSET ${CHECKED_ROWS_PER_CLEANUP}`)
    .get(beforeMs, ...from);
  const { changes } = statements
    .prepared(
      `DELETE FROM ${table} WHERE (${key}) IN (${rest} LIMIT ${CHECKED_ROWS_PER_CLEANUP}) AND (${expired})`,
    )
    .run(beforeMs, ...from);
  if (next === undefined) nextCheckedKeys.delete(table);
  else nextCheckedKeys.set(table, Object.values(next));
  return next !== undefined && changes > 0;
}
