/** The instances that a filter line finds: the exact matches, followed by those that only contain its words. */
import type { ListedInstance } from '@grevy/api';
import { FIRST_SEARCH_DEPTHS, instanceSearchOf, type SearchWord, wordsIn } from '@grevy/api/search';
import { useEffect, useRef, useState } from 'preact/hooks';
import { SEARCHED_INSTANCES_BY_ROUND } from '../limits.js';
import { type Concerns, useQuery } from '../server/use-query.js';
import {
  findInstances,
  type InstanceList,
  type InstanceQuery,
  isOnlyWider,
  isSearchForCases,
  widerLineOf,
} from './find-instances.js';

export interface FoundInstances {
  /** Only these may be selected as a whole. Undefined until they are known, and for a line with `contains:`. */
  readonly exact: InstanceList | undefined;
  readonly wider: InstanceList | undefined;
  /** Whether the wider search goes on. `wider` then has the matches that were found so far. */
  readonly isWiderPending: boolean;
  /** The words of the wider search. */
  readonly words: readonly SearchWord[];
  /** Undefined until a list is known. */
  readonly rows: readonly ListedInstance[] | undefined;
  /** The keys of the wider matches that are no exact ones, on all pages. */
  readonly widerKeys: readonly string[];
  /** Whether more instances of the listed cases match. */
  readonly hasOmitted: boolean;
  readonly rejection: string | undefined;
}

/** @param query undefined asks nothing */
export function useFoundInstances(query: InstanceQuery | undefined, concerns: Concerns): FoundInstances {
  const exactQuery = query === undefined || isOnlyWider(query.line) ? undefined : query;
  const exact = useExactList(exactQuery, concerns);
  const widerLine = query && widerLineOf(query.line, exact.list);
  const widerQuery =
    query === undefined || widerLine === undefined ? undefined : { ...query, line: widerLine };
  const exactKeys = new Set(exact.list?.rows.map(({ processInstanceKey }) => processInstanceKey));
  // Whoever has found a value exactly does not need all values to be read again after each change of another instance.
  const wider = useWiderList(widerQuery, (change) =>
    exactKeys.size === 0
      ? concerns(change)
      : change.processInstanceKeys.some((key) => widerKeys.includes(key)),
  );
  const repeated = repeatedKeys(exact.list?.rows ?? [], wider.list?.rows ?? [], query);
  const widerKeys: readonly string[] =
    wider.list?.caseSearch?.processInstanceKeys.filter((key) => !repeated.has(key)) ?? [];
  const widerRows = wider.list?.rows.filter(({ processInstanceKey }) => !repeated.has(processInstanceKey));
  const omitted = (wider.list?.caseSearch?.processInstanceKeys ?? []).filter(
    (key) => repeated.has(key) && !exactKeys.has(key),
  );
  return {
    exact: exact.list,
    wider: wider.list,
    isWiderPending: wider.isPending,
    words: widerLine === undefined ? [] : wordsIn(instanceSearchOf([widerLine]).contains ?? ''),
    rows: widerRows === undefined ? exact.list?.rows : [...(exact.list?.rows ?? []), ...widerRows],
    widerKeys,
    hasOmitted:
      omitted.length + (exact.list?.omittedInstances ?? 0) + (wider.list?.omittedInstances ?? 0) > 0,
    rejection: (exact.rejection ?? wider.rejection)?.message,
  };
}

/** The keys of the wider matches that an exact match stands for: its own, and in a search for cases the others of its case. */
function repeatedKeys(
  exact: readonly ListedInstance[],
  wider: readonly ListedInstance[],
  query: InstanceQuery | undefined,
): ReadonlySet<string> {
  const keyOf = ({ processInstanceKey }: ListedInstance) => processInstanceKey;
  if (query === undefined || !isSearchForCases(query.line, query.within)) return new Set(exact.map(keyOf));
  const rootOf = (row: ListedInstance) => row.rootProcessInstanceKey ?? row.processInstanceKey;
  const roots = new Set(exact.map(rootOf));
  return new Set([...roots, ...[...exact, ...wider].filter((row) => roots.has(rootOf(row))).map(keyOf)]);
}

/** No index finds a tag. So the matches among the newest tags are shown first, and a second request then searches all tags. */
function useExactList(query: InstanceQuery | undefined, concerns: Concerns) {
  const search = searchOf(query);
  const [deepSearch, setDeepSearch] = useState<string>();
  const searchDepth = deepSearch === search ? undefined : FIRST_SEARCH_DEPTHS.taggedInstances;
  const { list, rejection } = useInstanceList(query && { ...query, searchDepth }, concerns);
  const isPartial = list?.searchedSince !== undefined;
  useEffect(() => {
    if (isPartial) setDeepSearch(search);
  }, [search, isPartial]);
  return { list: isPartial && list.rows.length === 0 ? undefined : list, rejection };
}

/** Searches more instances in each round, so that the recent matches of a long history are shown before the old ones are read. */
function useWiderList(query: InstanceQuery | undefined, concerns: Concerns) {
  const search = searchOf(query);
  const [reached, setReached] = useState({ search, round: 0 });
  const round = reached.search === search ? reached.round : 0;
  const maxSearchedInstances = SEARCHED_INSTANCES_BY_ROUND[round];
  const { list, latest, rejection } = useInstanceList(query && { ...query, maxSearchedInstances }, concerns);
  const isCutShort =
    maxSearchedInstances !== undefined &&
    latest?.caseSearch?.isComplete === false &&
    (latest.valueSearch?.searchedInstances ?? 0) >= maxSearchedInstances;
  useEffect(() => {
    if (isCutShort || reached.search !== search) setReached({ search, round: round + Number(isCutShort) });
  }, [search, round, isCutShort]);
  const finished = useRef<string>(undefined);
  if (isCutShort || query === undefined) finished.current = undefined;
  else if (latest !== undefined || rejection !== undefined) finished.current = search;
  return { list, isPending: finished.current !== search, rejection };
}

function searchOf(query: InstanceQuery | undefined): string | undefined {
  return query && JSON.stringify([query.line, query.within, query.order]);
}

/** The rows stay in `list` while more rows or other columns of the same search are on their way. */
function useInstanceList(query: InstanceQuery | undefined, concerns: Concerns) {
  const search = searchOf(query);
  const { value, rejection } = useQuery(
    query &&
      JSON.stringify([search, query.limit, query.columns, query.maxSearchedInstances, query.searchDepth]),
    async (signal) => query && findInstances(query, signal),
    concerns,
  );
  const last = useRef({ search, list: value });
  if (value !== undefined || rejection !== undefined || last.current.search !== search)
    last.current = { search, list: value };
  return { list: last.current.list, latest: value, rejection };
}
