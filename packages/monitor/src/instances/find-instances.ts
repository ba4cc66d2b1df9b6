/**
 * Searches for the rows of an instance list: first for exact matches, and then for instances whose values contain the search
 * words.
 */
import type {
  CaseSearch,
  FirstWaitingReason,
  ListedInstance,
  ListedVariable,
  SearchPage,
  ValueSearch,
} from '@grevy/api';
import {
  both,
  CASE,
  CONTAINS,
  type Filter,
  FIND,
  INSTANCE_TERMS,
  type InstanceOrder,
  instanceSearchOf,
  lineOf,
  type Term,
  termsOf,
  widerSearch,
} from '@grevy/api/search';
import { searchToDepth } from '../server/search-depth.js';
import type { Selection } from './selection.js';

export interface InstanceQuery {
  readonly line: string;
  /** The conditions that the page adds to the filter of the search box. */
  readonly within: Filter;
  readonly limit: number;
  readonly order: InstanceOrder;
  /** The variables that are shown as columns. */
  readonly columns: readonly string[];
  /**
   * The number of rows, from the top, for which the response should say what the instance is waiting for. Callers pass the number
   * of rows that may be visible.
   */
  readonly reasonsOf: number;
  /** The most instances that a substring search in variable values examines. */
  readonly maxSearchedInstances?: number | undefined;
  /** Limits a search by tag to this many of the newest instances. */
  readonly searchDepth?: number | undefined;
}

export interface InstanceList {
  readonly rows: readonly ListedInstance[];
  /** The waiting reasons of the first rows. */
  readonly reasons: readonly FirstWaitingReason[];
  readonly variables: readonly ListedVariable[];
  readonly total: number;
  readonly isTotalExact: boolean;
  /**
   * The result of searching the instances' display names or values for free text, or null if the search text has no free words.
   */
  readonly caseSearch: CaseSearch | null;
  /** The result of the substring search in variable values, or null if no such search was made. */
  readonly valueSearch: ValueSearch | null;
  /** The number of matching instances that are left out, because another instance of the same call hierarchy is listed. */
  readonly omittedInstances: number;
  /** The date back to which instances were searched. It is set only if `searchDepth` left older instances out. */
  readonly searchedSince?: string;
}

export async function findInstances(
  { line, within, limit, order, columns, reasonsOf, maxSearchedInstances, searchDepth }: InstanceQuery,
  signal: AbortSignal,
): Promise<InstanceList> {
  const { filter, ...words } = instanceSearchOf([line]);
  const request = { ...words, filter: both(filter, within), sort: [order], page: { limit }, reasonsOf };
  const { items, page, ...found } = await searchToDepth<
    SearchPage<ListedInstance> & Omit<InstanceList, 'rows' | 'total' | 'isTotalExact'>
  >(
    '/grevy/process-instances/search',
    searchDepth,
    {
      ...request,
      variableNames: columns,
      ...(maxSearchedInstances !== undefined && { maxSearchedInstances }),
      ...(isSearchForCases(line, within) && { isOnePerCase: true }),
    },
    signal,
  );
  const counted = {
    total: page.totalItems,
    isTotalExact: !page.hasMoreTotalItems && found.searchedSince === undefined,
  };
  return { ...found, ...counted, rows: items };
}

/**
 * Whether the result list shows one row per case (a process instance with its called instances) instead of one row per instance.
 * It does so for a free-text search, unless a term such as `process:`, `at:` or `state:incident` asks for specific instances.
 */
export function isSearchForCases(line: string, within: Filter): boolean {
  const terms = termsOf(line, INSTANCE_TERMS);
  const isWords = ({ name }: Term) => [FIND, CONTAINS, CASE, 'anywhere'].includes(name);
  const isOfCase = ({ name, value }: Term) =>
    ['state', 'started', 'ended', 'tenant'].includes(name) && !/incident/i.test(value);
  return (
    Object.keys(within).length === 0 &&
    terms.some(isWords) &&
    terms.every((term) => isWords(term) || isOfCase(term))
  );
}

/**
 * Whether the search text has a `contains:` term, and so asks only for substring matches. That term is not part of the REST
 * filter that is built from the text, so the filter must not be used to select instances.
 */
export function isOnlyWider(line: string): boolean {
  return termsOf(line, INSTANCE_TERMS).some(({ name }) => name === CONTAINS);
}

/**
 * Returns the text for a substring search that supplements the exact search, or undefined if none should run. It runs only once
 * all exact matches are listed. After a search for a key or with `anywhere:`, it runs only if there was no exact match.
 */
export function widerLineOf(line: string, exact: InstanceList | undefined): string | undefined {
  if (isOnlyWider(line)) return line;
  if (exact === undefined || exact.rows.length < exact.total || !exact.isTotalExact) return undefined;
  if (exact.total > 0 && !termsOf(line, INSTANCE_TERMS).some(({ name }) => name === FIND)) return undefined;
  const wider = widerSearch([line]);
  return wider && lineOf(wider);
}

export function selectionOfKeys(keys: readonly string[]): Selection {
  return { filter: { processInstanceKey: { $in: keys } }, terms: [{ name: 'key', value: keys.join(',') }] };
}
