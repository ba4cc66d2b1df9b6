/** Filters, sorts and pages rows that are in memory, as the read model does with its own (spec 20 §4). */
import type { Json, SearchPage, SearchRequest } from '@grevy/api';
import { compared, cursorText, cursorValues, inMemoryFilter } from '@grevy/read-model';

export interface Row {
  /** The item as it appears in a response. */
  readonly item: Readonly<Record<string, Json>>;
  /** A unique value, which is the final tie-breaker of every sort order. */
  readonly position: string;
  /** Fields that serve only to sort. */
  readonly unshown?: Readonly<Record<string, Json>>;
}

type SortValues = readonly (string | number | null)[];

/**
 * Returns one page of the rows that match a search request.
 * @throws QueryError if the cursor belongs to another search
 */
export function searchInMemory(
  rows: readonly Row[],
  { filter, sort, page }: SearchRequest,
): SearchPage<object> {
  const compare = (one: readonly Json[], other: readonly Json[]): number => {
    for (const [index, value] of one.entries()) {
      const order = compared(value, other[index] ?? null);
      if (order !== 0) return sort[index]?.order === 'DESC' ? -order : order;
    }
    return 0;
  };
  const matches = inMemoryFilter(filter);
  const sorted = rows
    .filter(({ item }) => matches(item))
    .map((row) => ({ row, values: sortValuesOf(row, sort) }))
    .sort((one, other) => compare(one.values, other.values));

  let found;
  if (page.kind === 'offset') found = sorted.slice(page.from, page.from + page.limit);
  else {
    const cursor = cursorValues(page.cursor, sort.length + 1).map(sortValueOf);
    found =
      page.kind === 'after'
        ? sorted.filter(({ values }) => compare(values, cursor) > 0).slice(0, page.limit)
        : sorted.filter(({ values }) => compare(values, cursor) < 0).slice(-page.limit);
  }
  const [first, last] = [found.at(0), found.at(-1)];
  return {
    items: found.map(({ row }) => row.item),
    page: {
      totalItems: sorted.length,
      hasMoreTotalItems: false,
      startCursor: first === undefined ? null : cursorText(first.values),
      endCursor: last === undefined ? null : cursorText(last.values),
    },
  };
}

function sortValuesOf({ item, unshown, position }: Row, sort: SearchRequest['sort']): SortValues {
  const values = sort.map(({ field }) => item[field] ?? unshown?.[field]);
  return [...values.map(sortValueOf), position];
}

function sortValueOf(value: unknown): SortValues[number] {
  return typeof value === 'string' || typeof value === 'number' ? value : null;
}
