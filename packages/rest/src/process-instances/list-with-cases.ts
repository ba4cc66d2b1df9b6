/**
 * Lists a page of process instances with their case names (the display names of their call hierarchies). The list can be filtered
 * by words in that name or in a variable's value.
 */
import type {
  CaseSearch,
  Filter,
  ListedInstance,
  ProcessInstance,
  SearchPage,
  SearchRequest,
  ValueSearch,
} from '@grevy/api';
import type { Cases, CasesQuery, Query } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_FOUND_CASES } from '../limits.js';
import { found } from '../search.js';
import { onePerCase } from './one-per-case.js';
import { isIn } from '../conditions.js';

const NEWEST_FIRST = [{ field: 'startDate', order: 'DESC' }] as const;

/** The texts of the terms `case:` and `contains:`; empty for a term that is not used. */
interface Words {
  readonly caseName: string;
  readonly contains: string;
  /** Lowers the limit on how many instances are searched for the `contains:` text, to get a first result sooner. */
  readonly maxSearchedInstances?: number | undefined;
}

interface ListWithCases extends SearchPage<ListedInstance> {
  readonly caseSearch: CaseSearch | null;
  readonly valueSearch: ValueSearch | null;
  readonly omittedInstances: number;
}

export async function listWithCases(
  request: SearchRequest & Pick<Query, 'searchDepth'>,
  { isOnePerCase, ...words }: Words & { readonly isOnePerCase: boolean },
  call: Call,
): Promise<ListWithCases> {
  const matching = await findByWords(request.filter, words, call);
  const matchingKeys = matching?.items.map(({ key }) => key);
  const filter = matchingKeys === undefined ? request.filter : isIn('processInstanceKey', matchingKeys);
  const whole = await found('process-instances', { ...request, filter }, call);
  const matches = isOnePerCase ? await allMatches(whole, { ...request, filter }, call) : [];
  const chosenKeys = onePerCase(matches, request.filter);
  const omittedInstances = matches.length - chosenKeys.length;
  const processInstanceKeys = omittedInstances === 0 ? matchingKeys : chosenKeys;
  const { items, page } =
    omittedInstances === 0
      ? whole
      : await found(
          'process-instances',
          { ...request, filter: isIn('processInstanceKey', chosenKeys) },
          call,
        );
  const listedKeys = items.map(({ processInstanceKey }) => processInstanceKey);
  const isByValue = words.contains.trim() !== '';
  const named =
    (matching !== undefined && !isByValue) || items.length === 0
      ? matching
      : await askCases(
          { filter: isIn('processInstanceKey', listedKeys), text: '', limit: items.length },
          call,
        );
  const names = new Map(named?.items.map(({ key, caseName }) => [key, caseName ?? null]));
  return {
    items: items.map((item) => ({ ...item, caseName: names.get(item.processInstanceKey) ?? null })),
    page,
    ...(whole.searchedSince !== undefined && { searchedSince: whole.searchedSince }),
    // Return the keys of the listed instances, so that a client can run a batch operation on exactly those. The filter would not
    // do, because it also matches instances that the list omits.
    caseSearch:
      processInstanceKeys === undefined
        ? null
        : { processInstanceKeys, isComplete: matching?.isComplete ?? true },
    valueSearch: matching !== undefined && isByValue ? valueSearchOf(matching, new Set(listedKeys)) : null,
    omittedInstances,
  };
}

/** Returns the matches on all pages, or none if there are too many to list by their keys. */
async function allMatches(
  { items, page }: SearchPage<ProcessInstance>,
  request: SearchRequest,
  call: Call,
): Promise<readonly ProcessInstance[]> {
  if (page.hasMoreTotalItems || page.totalItems > MAX_FOUND_CASES) return [];
  if (items.length === page.totalItems) return items;
  const firstPage = { kind: 'offset', from: 0, limit: MAX_FOUND_CASES } as const;
  return (await found('process-instances', { ...request, page: firstPage }, call)).items;
}

function valueSearchOf(
  { items, searchedInstances = 0 }: Cases,
  listedKeys: ReadonlySet<string>,
): ValueSearch {
  const matches = items
    .filter(({ key }) => listedKeys.has(key))
    .flatMap(({ key, matches = [] }) => matches.map((match) => ({ processInstanceKey: key, ...match })));
  return { searchedInstances, matches };
}

/**
 * Returns the newest instances that match the filter and the search terms `case:` and `contains:`. Returns undefined if neither
 * term is given.
 */
export async function findByWords(filter: Filter, words: Words, call: Call): Promise<Cases | undefined> {
  const [caseName, contains, limit] = [words.caseName.trim(), words.contains.trim(), MAX_FOUND_CASES];
  const byName = caseName === '' ? undefined : await askCases({ filter, text: caseName, limit }, call);
  if (contains === '') return byName;
  const among =
    byName === undefined
      ? filter
      : isIn(
          'processInstanceKey',
          byName.items.map(({ key }) => key),
        );
  const maxSearched = words.maxSearchedInstances;
  const byValue = await askCases(
    { filter: among, text: contains, limit, maxSearched, isInValues: true },
    call,
  );
  return { ...byValue, isComplete: byValue.isComplete && byName?.isComplete !== false };
}

async function askCases(query: Omit<CasesQuery, 'kind' | 'sort'>, call: Call): Promise<Cases> {
  return call.ask('cases', { ...query, kind: 'process-instances', sort: NEWEST_FIRST });
}
