/** Filters, sorts and pages rows that are in memory already, as the read model does with its tables. */
import type { SearchRequest } from '@grevy/api';
import { compared, inMemoryFilter, type Json, type Page, type Row } from '@grevy/read-model';
import { badRequest } from './problem.js';

/** The number of digits of the largest possible key. */
export const KEY_LENGTH = 19;

/** Returns one page of the rows. `key` names the field that identifies a row. Without a sort order, the rows keep their order. */
export function pageOfRows(rows: readonly Row[], key: string, { filter, sort, page }: SearchRequest): Page {
  const found = rows.filter(inMemoryFilter(filter));
  if (sort.length > 0) {
    found.sort((one, other) => {
      for (const { field, order } of sort) {
        const difference = compared(sortValueOf(one, field), sortValueOf(other, field));
        if (difference !== 0) return order === 'ASC' ? difference : -difference;
      }
      return 0;
    });
  }
  const cursors = cursorsOf(found, key);
  const indexOf = (cursor: string): number => {
    const index = cursors.indexOf(cursor);
    if (index === -1) throw badRequest('The cursor is not one of this search.');
    return index;
  };
  const start =
    page.kind === 'offset'
      ? page.from
      : page.kind === 'after'
        ? indexOf(page.cursor) + 1
        : Math.max(0, indexOf(page.cursor) - page.limit);
  const end = page.kind === 'before' ? indexOf(page.cursor) : start + page.limit;
  const items = found.slice(start, end);
  return {
    items,
    totalItems: found.length,
    hasMoreTotalItems: false,
    startCursor: cursors[start] ?? null,
    endCursor: items.length === 0 ? null : (cursors[start + items.length - 1] ?? null),
  };
}

/**
 * Returns the value by which a row is sorted. Keys are padded with zeros so that they sort as numbers, because those of higher
 * partitions have more digits.
 */
function sortValueOf(row: Row, field: string): Json {
  const value = row[field] ?? null;
  return field.endsWith('Key') && typeof value === 'string' ? value.padStart(KEY_LENGTH, '0') : value;
}

/**
 * Returns a pagination cursor for each row. A cursor consists of the key and the row's number among the rows with that key, so it
 * is unique even if rows share a key.
 */
function cursorsOf(rows: readonly Row[], key: string): readonly string[] {
  const counts = new Map<Json | undefined, number>();
  return rows.map((row) => {
    const number = (counts.get(row[key]) ?? 0) + 1;
    counts.set(row[key], number);
    return Buffer.from(JSON.stringify([row[key], number])).toString('base64');
  });
}
