/** Lists the variables that a scope sees, through the search for variables. */
import { MAX_PAGE_SIZE } from '../limits.js';
import { type Filter, type Query, QueryError } from '../query.js';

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
