/** Asks for the rows of a list of instances: first for the exact matches, and then for those that contain the words. */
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
  /** The number of rows that may be in sight. */
  readonly reasonsOf: number;
  /** Stops a search for parts of values early. */
  readonly maxSearchedInstances?: number | undefined;
  /** Searches the tags of only this many instances, the newest first. */
  readonly searchDepth?: number | undefined;
}

export interface InstanceList {
  readonly rows: readonly ListedInstance[];
  /** The waiting reasons of the first rows. */
  readonly reasons: readonly FirstWaitingReason[];
  readonly variables: readonly ListedVariable[];
  readonly total: number;
  readonly isTotalExact: boolean;
  /** Null unless words were searched. */
  readonly caseSearch: CaseSearch | null;
  /** Null unless words were searched in values. */
  readonly valueSearch: ValueSearch | null;
  /** The matches that are not listed, because another instance of their case is. */
  readonly omittedInstances: number;
  /** Only if the tags of older instances were not searched. */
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

/** Whoever types words looks for a case. A term such as `process:`, `at:` or `state:incident` asks for particular instances. */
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

/** A line with `contains:` has no exact matches. Its filter lacks the words, and so must not select anything. */
export function isOnlyWider(line: string): boolean {
  return termsOf(line, INSTANCE_TERMS).some(({ name }) => name === CONTAINS);
}

/**
 * The line whose matches follow the exact ones, as soon as all of those are listed. A key and `anywhere:` are widened only if they
 * have found nothing.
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
