/** A page of process instances with the names of their cases, optionally only those whose name contains certain words. */
import type { CaseSearch, Filter, ListedInstance, SearchPage, SearchRequest } from '@grevy/api';
import type { Cases } from '@grevy/read-model';
import type { Call } from '../call.js';
import { MAX_FOUND_CASES } from '../limits.js';
import { found } from '../search.js';

const NEWEST_FIRST = [{ field: 'startDate', order: 'DESC' }] as const;

export async function listWithCases(
  request: SearchRequest,
  text: string,
  call: Call,
): Promise<SearchPage<ListedInstance> & { readonly caseSearch: CaseSearch | null }> {
  const casesOf = (filter: Filter, limit: number) => findCases(filter, text, limit, call);
  const matching = text === '' ? undefined : await casesOf(request.filter, MAX_FOUND_CASES);
  const processInstanceKeys = matching?.items.map(({ key }) => key) ?? [];
  const filter = matching === undefined ? request.filter : hasKeyAmong(processInstanceKeys);
  const { items, page } = await found('process-instances', { ...request, filter }, call);
  const listedKeys = items.map(({ processInstanceKey }) => processInstanceKey);
  const named =
    matching ?? (items.length === 0 ? undefined : await casesOf(hasKeyAmong(listedKeys), items.length));
  const names = new Map(named?.items.map(({ key, caseName }) => [key, caseName]));
  return {
    items: items.map((item) => ({ ...item, caseName: names.get(item.processInstanceKey) ?? null })),
    page,
    caseSearch: matching === undefined ? null : { processInstanceKeys, isComplete: matching.isComplete },
  };
}

/** The newest instances that match the filter and whose case has the words of the text. */
export async function findCases(filter: Filter, text: string, limit: number, call: Call): Promise<Cases> {
  const readModel = await call.readModel();
  const query = { kind: 'process-instances', filter, sort: NEWEST_FIRST, text, limit } as const;
  return readModel.ask('cases', query, call.access);
}

export function hasKeyAmong(value: readonly string[]): Filter {
  return { kind: 'field', field: 'processInstanceKey', comparison: { operator: '$in', value } };
}
