/** Finds the page of a search: first the keys, by indexes as far as possible, then the rows of these keys. */
import type { Access } from '@grevy/protocol';
import {
  FEW_TRIED_ROWS,
  MAX_COUNTED_ROWS,
  MAX_QUICKLY_READ_ROWS,
  MAX_TRIED_ROWS,
  MIN_GROUPED_ROWS,
} from '../limits.js';
import { type Query, QueryError, type Row } from '../query.js';
import { soonerOf, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { isScan, triesManyRows } from './candidates.js';
import { type Criterion, cursorText, cursorValues } from './cursor.js';
import { type Field, keyLiteral, valueOf } from './field.js';
import { frequentVariable, keysByVariable } from './frequent-variable.js';
import { isGrouped, keysByGroups } from './grouped-order.js';
import { keysByPartialIndex, keysOf, type SortedKey } from './keys.js';
import { refuseLimit } from './limit.js';
import { matchingCondition } from './matching.js';
import { type KeysOfPage, keysOfParts } from './parts.js';
import { type FoundPage, rowsIn, textOfRows } from './rows.js';
import { withinDepth } from './search-depth.js';
import type { Condition, Searchable } from './searchable.js';
import { soleValue } from './sole-value.js';
import {
  cappedTotal,
  cheapTotal,
  countsAllRoots,
  exactTotal,
  optionalTotalCap,
  type Total,
  totalOf,
} from './total.js';

/**
 * Returns one page of a search.
 * @throws {QueryError} for an invalid query
 * @throws {LongSearch} if the search reads more rows than `readingAtMost` allows
 */
export function search(database: Database, current: Searchable, query: Query, access: Access): FoundPage {
  const whole = query.atEndOf === undefined ? current : { ...current, ...current.atEndOf?.(query.atEndOf) };
  refuseLimit(query.page.limit);
  const { entity, unsearchedMs } = withinDepth(database, whole, query);
  const { found, order, counted } = keysOfPage(database, entity, query, access);
  const keys = found.map((row) => row.key);
  const placeOf = (row: SortedKey) => cursorText(order.map((_, index) => row[`s${index}`] ?? null));
  const [first, last] = [found[0], found.at(-1)];
  return {
    rows: textOfRows(database, entity, entity.fields, keys),
    ...counted(),
    ...(unsearchedMs !== undefined && { unsearchedMs, hasMoreTotalItems: true }),
    startCursor: first === undefined ? null : placeOf(first),
    endCursor: last === undefined ? null : placeOf(last),
    ...(query.hasPlaces === true
      ? {
          places: {
            cursors: found.map(placeOf),
            isDescending: order.map(({ isDescending }) => isDescending),
          },
        }
      : {}),
  };
}

/** Returns the keys of the first `limit` matching rows. `limit` may exceed the maximum page size. */
export function firstKeys(
  database: Database,
  entity: Searchable,
  query: Pick<Query, 'filter' | 'sort'>,
  limit: number,
  access: Access,
): readonly number[] {
  const page = { kind: 'offset', from: 0, limit } as const;
  return keysOfPage(database, entity, { ...query, page }, access).found.map(({ key }) => Number(key));
}

function keysOfPage(database: Database, entity: Searchable, query: Query, access: Access): KeysOfPage {
  return keysOfParts(database, entity, query, (part, asked) => keysOfPart(database, part, asked, access));
}

function keysOfPart(database: Database, entity: Searchable, asked: Query, access: Access): KeysOfPage {
  const { filter, page } = asked;
  const cap = optionalTotalCap(asked);
  const sole = soleValue(database, entity, filter, access, cap ?? MAX_COUNTED_ROWS);
  const matching = sole?.matching ?? matchingCondition(database, entity, filter, access);
  const triesMany = triesManyRows(matching);
  const readsEachMatch = triesMany || sole?.atLeast !== undefined || countsAllRoots(entity, filter, matching);
  const query = cap !== undefined && readsEachMatch ? { ...asked, maxTotal: cap } : asked;
  const isBackwards = page.kind === 'before';
  const order = orderOf(entity, query, isBackwards);
  const start = page.kind === 'offset' ? undefined : cursorValues(page.cursor, order.length);
  const mayStopCounting = isScan(matching) && query.isTotalOptional === true && page.kind === 'offset';
  // If the exact total is not needed, one extra row is read to find out whether there are more matches beyond this page.
  const wanted = { start, ...page, limit: page.limit + Number(mayStopCounting) };
  const frequent = triesMany ? frequentVariable(database, entity, filter, access) : undefined;
  let total = cappedTotal(query, sole?.atLeast ?? 0);
  const counted = () => (total ??= totalOf(database, entity, query, access, matching, frequent));
  const sorted = (condition: Condition) =>
    keysOf(database, entity, condition, order, { ...wanted, isSorted: true });
  const keys = soonestKeys(matching, order, {
    inOrder: () => readerOf(entity, order, counted)(database, entity, matching, order, wanted),
    sorted: () => sorted(matching),
    byFrequent: () => frequent && keysByVariable(database, frequent, order, wanted),
    lookedUp: () => sorted(matchingCondition(database, entity, filter, access, true)),
  });
  const found = keys.slice(0, page.limit);
  if (isBackwards) found.reverse();
  if (page.kind !== 'offset') return { found, order, counted };
  const matches = keys[0]?.matches;
  const pageEnd = page.from + found.length;
  // A page that is not full is the last one.
  if (keys.length < wanted.limit && (keys.length > 0 || page.from === 0)) total = exactTotal(pageEnd);
  else if (matches !== undefined) total = cappedTotal(asked, matches) ?? exactTotal(matches);
  if (!mayStopCounting || keys.length === 0) return { found, order, counted };
  const atLeast = { totalItems: pageEnd, hasMoreTotalItems: true };
  return { found, order, counted: () => total ?? cheapTotal(database, entity, asked, access) ?? atLeast };
}

/** The alternative plans for finding the keys of a page. */
interface Plans {
  /** Reads the rows in the order of the list until the page is full. */
  readonly inOrder: () => SortedKey[];
  /** Finds all rows that meet the search's condition, and sorts them afterwards. */
  readonly sorted: () => SortedKey[];
  /**
   * Reads the first matches directly from the index of variable values. This plan suits a value that many instances have. It
   * returns undefined if the index cannot supply the requested sort order.
   */
  readonly byFrequent: () => SortedKey[] | undefined;
  /** Finds all matches through their variables and other related rows, and sorts them. */
  readonly lookedUp: () => SortedKey[];
}

/**
 * Returns the keys of a page, using the fastest query plan. If the filter has to be checked row by row, that plan cannot be
 * predicted, because the matches may come early or late in the sort order. Several plans are then tried with a limit on their
 * work.
 */
function soonestKeys(
  matching: Condition,
  order: readonly Criterion[],
  { inOrder, sorted, byFrequent, lookedUp }: Plans,
): SortedKey[] {
  if (matching.triesRows !== true) {
    // If only open rows match and the order is by key, all ended rows may come before the first match. Reading in key order is
    // therefore tried for a few rows only. After that, all open rows are read and sorted.
    const mayComeLast = matching.subset === 'open' && order.length === 1;
    return mayComeLast ? (withinRows(FEW_TRIED_ROWS, inOrder) ?? sorted()) : inOrder();
  }
  if (!triesManyRows(matching)) return withinRows(MAX_TRIED_ROWS, inOrder) ?? sorted();
  return (
    withinRows(FEW_TRIED_ROWS, inOrder) ??
    withinRows(MAX_QUICKLY_READ_ROWS, byFrequent) ??
    soonerOf(inOrder, lookedUp)
  );
}

/**
 * Chooses the function that reads the keys of a page in the requested order. The readers that follow an index are chosen only if
 * many rows match, because sorting a few rows is faster.
 */
function readerOf(entity: Searchable, order: readonly Criterion[], counted: () => Total): typeof keysOf {
  if (isGrouped(entity, order) && counted().totalItems >= MIN_GROUPED_ROWS) return keysByGroups;
  return order[0]?.isIndexedWherePresent === true && counted().totalItems >= MAX_QUICKLY_READ_ROWS
    ? keysByPartialIndex
    : keysOf;
}

/** Returns the row with this API key, with all its fields. */
export function find(database: Database, entity: Searchable, key: string, access: Access): Row | undefined {
  const comparison = { operator: '$eq', value: key } as const;
  const filter = { kind: 'field', field: entity.keyField, comparison } as const;
  const { sql, parameters } = matchingCondition(database, entity, filter, access);
  const from = entity.withKeys?.(`SELECT ${keyLiteral(key)} AS wanted`) ?? entity.table;
  const found = database
    .prepare<{ key: number }>(`SELECT key FROM ${from} WHERE ${sql} LIMIT 1`)
    .get(...parameters);
  if (found === undefined) return undefined;
  const fields = { ...entity.fields, ...entity.whole };
  return rowsIn(textOfRows(database, entity, fields, [found.key]), fields)[0];
}

function orderOf(
  entity: Searchable,
  { sort }: Pick<Query, 'sort'>,
  isBackwards: boolean,
): readonly Criterion[] {
  const criteria = sort.map(({ field: name, order }): Criterion => {
    const field = entity.fields[name] ?? entity.hidden?.[name];
    if (field === undefined) throw new QueryError(`There is no field '${name}' to sort by.`);
    const ascending = order === 'ASC' ? field.ascending : undefined;
    const value = ascending ?? field.sortedBy ?? valueOf(field.source, entity.table);
    return {
      // Without parentheses, a comparison with the cursor would bind to a part of the condition.
      value: field.isBoolean === true ? `(${value})` : value,
      isDescending: (order === 'DESC') !== isBackwards,
      isRequired: field.isRequired === true || ascending !== undefined,
      isIndexedWherePresent: field.isIndexedWherePresent === true,
      ...groupsOf(entity, field),
    };
  });
  const isDescending = (criteria.at(-1)?.isDescending ?? false) || (criteria.length === 0 && isBackwards);
  return [...criteria, { value: `${entity.table}.key`, isDescending, isRequired: true }];
}

/**
 * Prepares reading the rows in groups that have the same value in the sort field. Returns a table of the field's possible values,
 * and a condition that selects one group. The result is empty if the field cannot be grouped.
 */
function groupsOf(
  { groupedBy }: Searchable,
  { source, names, groupCondition }: Field,
): Pick<Criterion, 'of' | 'groupCondition'> {
  if (typeof source !== 'string') return { of: source };
  if (names === undefined || groupedBy?.includes(source) !== true) return {};
  const table = `(SELECT value AS id FROM json_each('${JSON.stringify(Object.keys(names).map(Number))}'))`;
  return {
    of: { column: source, table, key: 'id', of: 'id' },
    groupCondition: groupCondition ?? ((value) => `${source} = ${value}`),
  };
}
