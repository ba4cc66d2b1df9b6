/** Lets SQLite sort the matching rows, and reads the keys of one page with their sort values. */
import { pageOfRows } from '../storage/many-rows.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { ALWAYS, join } from './sql-conditions.js';
import { behind, type Criterion } from './cursor.js';
import type { Condition, Searchable } from './searchable.js';

/** The key of a row, with the values that the list is sorted by as `s0`, `s1` and so on. */
export interface SortedKey {
  readonly key: SqlValue;
  /** The total number of matching rows after the cursor. It is present only if the page was requested with `isSorted`. */
  readonly matches?: number;
  readonly [criterion: `s${number}`]: SqlValue;
}

export interface KeyPage {
  /** The sort values of the row before the page. Undefined for the first page. */
  readonly start: readonly SqlValue[] | undefined;
  /** The number of rows to skip. */
  readonly from?: number;
  readonly limit: number;
  /** Whether the matching rows are found first and then sorted, even if an index has the requested order. */
  readonly isSorted?: boolean;
}

export function keysOf(
  database: Database,
  { table, from: source = { sql: table, parameters: [] }, keyGroups }: Searchable,
  matching: Condition,
  order: readonly Criterion[],
  { start, from = 0, limit, isSorted = false }: KeyPage,
): SortedKey[] {
  const [first] = order;
  const groups = keyGroups && first && isKey(first, table) ? [{ ...first, value: keyGroups.column }] : [];
  const slack =
    first?.isDescending === true ? (keyGroups?.maxAbove ?? 0) + 1 : -(keyGroups?.maxBelow ?? 0) - 1;
  const isNearStart =
    groups.length > 0 && typeof start?.[0] === 'number' ? behind(groups, [start[0] + slack]) : ALWAYS;
  const { sql, parameters } = join(
    [matching, isNearStart, start === undefined ? ALWAYS : behind(order, start)],
    'AND',
  );
  const values = Object.fromEntries(order.map(({ value }, index) => [`s${index}`, value]));
  // A leading plus keeps SQLite from using an index for the order, so that it finds the matching rows first and then sorts them.
  const sign = isSorted ? '+' : '';
  const sorting = [...groups, ...order]
    .map(({ value, isDescending }) => `${sign}${value}${isDescending ? ' DESC' : ''}`)
    .join(', ');
  const rest = `FROM ${source.sql} WHERE ${sql} ORDER BY ${sorting}`;
  const columns = { key: 'key', ...values, ...(isSorted && { matches: 'count(*) OVER ()' }) };
  return pageOfRows<SortedKey>(database, columns, rest, [...source.parameters, ...parameters], {
    from,
    limit,
  });
}

/** Whether a sort criterion is the key, either because the caller requested it or as the final tie-breaker. */
export function isKey({ value }: Criterion, table: string): boolean {
  return value === 'key' || value === `${table}.key`;
}

/** Reads a page in an order whose index omits the rows without a value. Rows with and without a value are read as two lists. */
export function keysByPartialIndex(
  database: Database,
  entity: Searchable,
  matching: Condition,
  order: readonly Criterion[],
  { start, from = 0, limit }: KeyPage,
): SortedKey[] {
  const [first, ...others] = order;
  if (first === undefined) return [];
  const rowsWhere = (presence: string, criteria: readonly Criterion[], begin: KeyPage['start']) => {
    const part = join([matching, { sql: `${first.value} ${presence}`, parameters: [] }], 'AND');
    return keysOf(database, entity, part, criteria, { start: begin, limit: from + limit });
  };
  const withValue = (begin?: KeyPage['start']) =>
    rowsWhere('IS NOT NULL', [{ ...first, isRequired: true }, ...others], begin);
  const withoutValue = (begin?: KeyPage['start']) =>
    rowsWhere('IS NULL', others, begin?.slice(1)).map((row) => ({
      key: row.key,
      s0: null,
      ...Object.fromEntries(others.map((_, index) => [`s${index + 1}`, row[`s${index}`] ?? null])),
    }));
  const [earlier, later] = first.isDescending ? [withValue, withoutValue] : [withoutValue, withValue];
  const startsInLater = start !== undefined && (start[0] === null) === first.isDescending;
  const rows = startsInLater ? later(start) : earlier(start);
  const isComplete = startsInLater || rows.length >= from + limit;
  return (isComplete ? rows : [...rows, ...later()]).slice(from, from + limit);
}
