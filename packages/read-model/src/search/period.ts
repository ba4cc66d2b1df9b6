/**
 * Makes SQLite start from the period of a filter if that period has few rows. Without statistics, SQLite would prefer the index
 * of the sort order or of an equality condition, and scan the whole history in it.
 */
import { FEW_LOOKED_UP_ROWS, FEW_TRIED_ROWS } from '../limits.js';
import type { Filter } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import { Candidates } from './candidates.js';
import { areFew } from './count.js';
import { fieldCondition } from './field-condition.js';
import type { Condition, Searchable } from './searchable.js';
import { ALWAYS, join } from './sql-conditions.js';

const BOUNDS: readonly string[] = ['$gt', '$gte', '$lt', '$lte'];

/**
 * Returns an SQL condition that repeats the filters' time range with a hint that makes SQLite's planner start from that range.
 * Returns `ALWAYS` if the filters have no time range, or if it contains too many rows.
 * @param all the SQL condition for all of `filters`
 */
export function periodHint(
  database: Database,
  entity: Searchable,
  filters: readonly Filter[],
  all: Condition,
): Condition {
  const { table, periodFields = [] } = entity;
  for (const name of periodFields) {
    const bounds = filters.flatMap((filter) =>
      filter.kind === 'field' && filter.field === name && BOUNDS.includes(filter.comparison.operator)
        ? [fieldCondition(database, entity, name, filter.comparison)]
        : [],
    );
    if (bounds.length === 0) continue;
    const period = new Candidates(database, table, join(bounds, 'AND'));
    if (period.countWithin(FEW_TRIED_ROWS) === undefined) {
      // Another condition, such as a business ID, may be much more selective than the period.
      if (areFew(database, table, all, FEW_LOOKED_UP_ROWS)) return ALWAYS;
      if (period.fewCount === undefined || areFew(database, table, all, period.fewCount / 4)) continue;
    }
    return join(
      bounds.map(({ sql, parameters }) => ({ sql: `likelihood(${sql}, 0.000001)`, parameters })),
      'AND',
    );
  }
  return ALWAYS;
}
