/** Asks for the rows of a list of instances. Plain words that equal no value are searched in the names of cases. */
import type { CaseSearch, FirstWaitingReason, ListedInstance, SearchPage } from '@grevy/api';
import {
  asCaseSearch,
  both,
  type Filter,
  type InstanceOrder,
  instanceSearchOf,
  lineOf,
  type Term,
} from '@grevy/api/search';
import { post } from '../server/request.js';
import type { Selection } from './selection.js';

export interface InstanceQuery {
  readonly line: string;
  readonly terms: readonly Term[];
  /** What the page adds to the filter of the line. */
  readonly within: Filter;
  readonly limit: number;
  readonly order: InstanceOrder;
  /** The number of rows that may be in sight. */
  readonly reasonsOf: number;
}

export interface InstanceList {
  readonly rows: readonly ListedInstance[];
  /** What the first rows wait for. */
  readonly reasons: readonly FirstWaitingReason[];
  readonly total: number;
  readonly isTotalExact: boolean;
  /** Null unless the names of cases were searched. */
  readonly caseSearch: CaseSearch | null;
}

export async function findInstances(query: InstanceQuery, signal: AbortSignal): Promise<InstanceList> {
  const exact = await listOf(query, signal);
  const byCase = exact.total === 0 ? asCaseSearch(query.terms) : undefined;
  return byCase === undefined ? exact : listOf({ ...query, line: lineOf(byCase) }, signal);
}

async function listOf(
  { line, within, limit, order, reasonsOf }: InstanceQuery,
  signal: AbortSignal,
): Promise<InstanceList> {
  const { filter, caseName } = instanceSearchOf([line]);
  const { items, page, reasons, caseSearch } = await post<
    SearchPage<ListedInstance> & Pick<InstanceList, 'reasons' | 'caseSearch'>
  >(
    '/grevy/process-instances/search',
    { filter: both(filter, within), caseName, sort: [order], page: { limit }, reasonsOf },
    signal,
  );
  return { reasons, caseSearch, rows: items, total: page.totalItems, isTotalExact: !page.hasMoreTotalItems };
}

export function selectionOfKeys(keys: readonly string[]): Selection {
  return { filter: { processInstanceKey: { $in: keys } }, terms: [{ name: 'key', value: keys.join(',') }] };
}
