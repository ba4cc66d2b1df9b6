/** Combines the rows that several read models have for the same key, and then sorts and pages them in memory. */
import { QueryError, type Json, type Page, type PageRequest, type SortField } from '../query.js';
import { cursorText, cursorValues } from '../search/cursor.js';
import type { SqlValue } from '../storage/sqlite.js';
import { compareValues } from '../search/value-order.js';

/**
 * Combines the rows that have the same key.
 * @param join merges two such rows; the first comes from the earlier read model
 */
export function combined<Row>(
  lists: readonly (readonly Row[])[],
  keyOf: (row: Row) => string,
  join: (one: Row, other: Row) => Row,
): readonly Row[] {
  const rows = new Map<string, Row>();
  for (const row of lists.flat()) {
    const key = keyOf(row);
    const known = rows.get(key);
    rows.set(key, known === undefined ? row : join(known, row));
  }
  return [...rows.values()];
}

/** Returns a join function that keeps the first row and sums the given fields of both rows. */
export function added<Row extends object>(...fields: readonly (keyof Row)[]): (one: Row, other: Row) => Row {
  return (one, other) => {
    const sums = fields.map((field) => [field, Number(one[field]) + Number(other[field])] as const);
    return { ...one, ...Object.fromEntries(sums) };
  };
}

/** A request for all rows. Results that are sorted and paged after merging have to be fetched in full. */
export const EVERY_ROW = { sort: [], from: 0, limit: 2 ** 31 } as const;

export function compareTexts(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

type AnyRow = Readonly<Record<string, Json>>;

/**
 * Sorts rows that are all in memory, and returns one page of them.
 * @param key the field that identifies a row
 * @throws {QueryError} for a cursor that matches no row
 */
export function pageOfCombined(
  rows: readonly AnyRow[],
  key: string,
  sort: readonly SortField[],
  page: PageRequest,
): Page {
  const order = [...sort, { field: key, order: sort.at(-1)?.order ?? 'ASC' } as const];
  const sorted = [...rows].sort((one, other) => {
    for (const { field, order: direction } of order) {
      const difference = compareValues(sortable(one[field]), sortable(other[field]));
      if (difference !== 0) return direction === 'ASC' ? difference : -difference;
    }
    return 0;
  });
  const indexOf = (cursor: string): number => {
    const [value] = cursorValues(cursor, 1);
    const index = sorted.findIndex((row) => sortable(row[key]) === value);
    if (index < 0) throw new QueryError('The cursor does not belong to this search.');
    return index;
  };
  const start = startOf(page, indexOf);
  const end = page.kind === 'before' ? indexOf(page.cursor) : start + page.limit;
  const items = sorted.slice(start, end);
  const cursorOf = (row: AnyRow | undefined) => (row === undefined ? null : cursorText([sortable(row[key])]));
  return {
    items,
    totalItems: sorted.length,
    hasMoreTotalItems: false,
    startCursor: cursorOf(items[0]),
    endCursor: cursorOf(items.at(-1)),
  };
}

/**
 * Merges the statistics of several read models into one page.
 * @param keys the fields that together identify a row
 */
export function mergedStatistics(
  pages: readonly Pick<Page, 'items'>[],
  keys: readonly string[],
  {
    sort,
    from,
    limit,
  }: { readonly sort: readonly SortField[]; readonly from: number; readonly limit: number },
  join: (one: AnyRow, other: AnyRow) => AnyRow,
): Page {
  const rows = combined(
    pages.map(({ items }) => items),
    (row) => JSON.stringify(keys.map((key) => row[key])),
    join,
  );
  const page = pageOfCombined(rows, keys[0] ?? '', sort, { kind: 'offset', from, limit });
  return { ...page, startCursor: null, endCursor: null };
}

function startOf(page: PageRequest, indexOf: (cursor: string) => number): number {
  switch (page.kind) {
    case 'offset':
      return page.from;
    case 'after':
      return indexOf(page.cursor) + 1;
    case 'before':
      return Math.max(0, indexOf(page.cursor) - page.limit);
  }
}

function sortable(value: Json | undefined): SqlValue {
  if (typeof value === 'string' || typeof value === 'number') return value;
  return value === null || value === undefined ? null : JSON.stringify(value);
}
