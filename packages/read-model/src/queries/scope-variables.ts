/** Lists the variables that a scope sees, through the search for variables. */
import type { Variable } from '@grevy/api';
import { FULL_ACCESS } from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import { MAX_PAGE_SIZE } from '../limits.js';
import { type Filter, type Query, QueryError } from '../query.js';
import { rowsIn } from '../search/rows.js';
import { find, search } from '../search/search.js';
import type { Database } from '../storage/sqlite.js';

/**
 * Builds the search for the variables whose fields have these values. Check its page with `allVariablesIn`.
 * @param names if given, only the variables with these names are found
 */
export function variablesQuery(
  fields: { readonly processInstanceKey: string } & Partial<
    Record<'scopeKey' | 'visibleFrom' | 'effectiveIn', string>
  >,
  names?: readonly string[],
): Query {
  const filters = Object.entries(fields).map(([field, value]): Filter => ({
    kind: 'field',
    field,
    comparison: { operator: '$eq', value },
  }));
  if (names !== undefined)
    filters.push({ kind: 'field', field: 'name', comparison: { operator: '$in', value: names } });
  return {
    filter: { kind: 'all', filters },
    sort: [],
    page: { kind: 'offset', from: 0, limit: MAX_PAGE_SIZE },
  };
}

/** @throws QueryError if the page is full, so that variables may be missing */
export function allVariablesIn<Item>(page: readonly Item[]): readonly Item[] {
  if (page.length < MAX_PAGE_SIZE) return page;
  throw new QueryError(
    `Expected fewer than ${MAX_PAGE_SIZE} variables. Use the search for variables, which has pages.`,
  );
}

/** Runs such a search, which truncates long values. The caller's access to the instance must have been checked. */
export function searchVariables(database: Database, query: Query): readonly Variable[] {
  const { rows } = search(database, ENTITIES.variables, query, FULL_ACCESS);
  return allVariablesIn(rowsIn(rows, ENTITIES.variables.fields) as readonly Variable[]);
}

export function wholeValueOf(database: Database, { variableKey, value, isTruncated }: Variable): string {
  return isTruncated
    ? (find(database, ENTITIES.variables, variableKey, FULL_ACCESS) as Variable).value
    : value;
}
