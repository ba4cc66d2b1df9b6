/** Searches an entity whose rows are stored in several ways. Each part is searched alone, and the pages are merged. */
import type { Query } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import type { Criterion } from './cursor.js';
import type { SortedKey } from './keys.js';
import type { Searchable } from './searchable.js';
import { cappedTotal, exactTotal, type Total } from './total.js';
import { compareValues } from './value-order.js';

export interface KeysOfPage {
  readonly found: readonly SortedKey[];
  readonly order: readonly Criterion[];
  /** Counts the matching rows, unless their number is known already. */
  readonly counted: () => Total;
}

export function keysOfParts(
  database: Database,
  entity: Searchable,
  query: Query,
  keysOfPart: (part: Searchable, query: Query) => KeysOfPage,
): KeysOfPage {
  const { page, filter } = query;
  const parts = entity.parts?.(database, entity, filter);
  if (parts === undefined) return keysOfPart(entity, query);
  const from = page.kind === 'offset' ? page.from : 0;
  const beginning = page.kind === 'offset' ? { ...page, from: 0, limit: from + page.limit } : page;
  const pages = parts.map((part) => keysOfPart(part, { ...query, page: beginning }));
  const order = pages[0]?.order ?? [];
  const found = pages
    .flatMap((each) => each.found)
    .sort((one, other) => compareKeys(one, other, order))
    .slice(from, from + page.limit);
  if (page.kind === 'before') found.reverse();
  const isLastPage = page.kind === 'offset' && found.length < page.limit && (found.length > 0 || from === 0);
  const counted = (): Total => {
    if (isLastPage) return exactTotal(from + found.length);
    let sum = 0;
    for (const each of pages) {
      const { totalItems, hasMoreTotalItems } = each.counted();
      sum += totalItems + Number(hasMoreTotalItems);
      const capped = cappedTotal(query, sum);
      if (capped !== undefined) return capped;
    }
    return exactTotal(sum);
  };
  return { found, order, counted };
}

function compareKeys(one: SortedKey, other: SortedKey, order: readonly Criterion[]): number {
  for (const [index, { isDescending }] of order.entries()) {
    const difference = compareValues(one[`s${index}`] ?? null, other[`s${index}`] ?? null);
    if (difference !== 0) return isDescending ? -difference : difference;
  }
  return 0;
}
