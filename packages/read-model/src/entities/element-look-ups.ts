/**
 * Makes a search for open rows use the partial index of open rows, and not the index by element, which also has all ended rows.
 * SQLite has no statistics here, so it would consider both indexes equally selective.
 */
import type { Filter } from '../query.js';
import { compare } from '../search/field-condition.js';
import type { LookUp } from '../search/searchable.js';
import { PLACE } from './shared-fields.js';

const FIELDS = ['elementId', 'processDefinitionId', 'processDefinitionKey'] as const;

/**
 * Returns SQL builders for filters by element ID and process definition. If another filter limits the search to rows that have
 * not ended, the builders make SQLite use the partial index of those rows instead of the index on `element`.
 * @param isOfOpenRows whether a filter matches only rows of that partial index
 */
export function elementLookUps(isOfOpenRows: (filter: Filter) => boolean): Readonly<Record<string, LookUp>> {
  const lookUpOf = (name: (typeof FIELDS)[number]): LookUp => {
    const field = PLACE[name];
    // The leading plus keeps SQLite from using the index on `element`.
    const source = typeof field.source === 'string' ? field.source : { ...field.source, column: '+element' };
    return (database, comparison, filters) =>
      filters.some(isOfOpenRows) ? compare(database, { ...field, source }, name, comparison) : undefined;
  };
  return Object.fromEntries(FIELDS.map((name) => [name, lookUpOf(name)]));
}

/** Whether the filter requires the field `name` to equal one of some values, and `test` is true for all of those values. */
export function asksOnlyFor(filter: Filter, name: string, test: (value: string) => boolean): boolean {
  if (filter.kind !== 'field' || filter.field !== name) return false;
  const { operator, value } = filter.comparison;
  return (operator === '$eq' || operator === '$in') && [value].flat().map(String).every(test);
}
