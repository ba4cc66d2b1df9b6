/** A page of process instances with the names of their cases, optionally only those with certain words in that name or in a value. */
import type { CaseSearch, Filter, ListedInstance, SearchPage, SearchRequest, ValueSearch } from '@grevy/api';
import type { Cases, CasesQuery } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_FOUND_CASES } from '../limits.js';
import { found } from '../search.js';

const NEWEST_FIRST = [{ field: 'startDate', order: 'DESC' }] as const;

/** The texts of the terms `case:` and `contains:`; empty for a term that is not used. */
interface Words {
  readonly caseName: string;
  readonly contains: string;
}

interface ListWithCases extends SearchPage<ListedInstance> {
  readonly caseSearch: CaseSearch | null;
  readonly valueSearch: ValueSearch | null;
}

export async function listWithCases(
  request: SearchRequest,
  words: Words,
  call: Call,
): Promise<ListWithCases> {
  const matching = await findByWords(request.filter, words, call);
  const processInstanceKeys = matching?.items.map(({ key }) => key) ?? [];
  const filter = matching === undefined ? request.filter : hasKeyAmong(processInstanceKeys);
  const { items, page } = await found('process-instances', { ...request, filter }, call);
  const listedKeys = items.map(({ processInstanceKey }) => processInstanceKey);
  const isByValue = words.contains.trim() !== '';
  const named =
    (matching !== undefined && !isByValue) || items.length === 0
      ? matching
      : await askCases({ filter: hasKeyAmong(listedKeys), text: '', limit: items.length }, call);
  const names = new Map(named?.items.map(({ key, caseName }) => [key, caseName ?? null]));
  return {
    items: items.map((item) => ({ ...item, caseName: names.get(item.processInstanceKey) ?? null })),
    page,
    caseSearch: matching === undefined ? null : { processInstanceKeys, isComplete: matching.isComplete },
    valueSearch: matching !== undefined && isByValue ? valueSearchOf(matching, new Set(listedKeys)) : null,
  };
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

/** The newest instances that match the filter and have the words. Undefined if there are no words. */
export async function findByWords(filter: Filter, words: Words, call: Call): Promise<Cases | undefined> {
  const [caseName, contains, limit] = [words.caseName.trim(), words.contains.trim(), MAX_FOUND_CASES];
  const byName = caseName === '' ? undefined : await askCases({ filter, text: caseName, limit }, call);
  if (contains === '') return byName;
  const among = byName === undefined ? filter : hasKeyAmong(byName.items.map(({ key }) => key));
  const byValue = await askCases({ filter: among, text: contains, limit, isInValues: true }, call);
  return { ...byValue, isComplete: byValue.isComplete && byName?.isComplete !== false };
}

async function askCases(query: Omit<CasesQuery, 'kind' | 'sort'>, call: Call): Promise<Cases> {
  const readModel = await call.readModel();
  return readModel.ask('cases', { ...query, kind: 'process-instances', sort: NEWEST_FIRST }, call.access);
}

export function hasKeyAmong(value: readonly string[]): Filter {
  return { kind: 'field', field: 'processInstanceKey', comparison: { operator: '$in', value } };
}
