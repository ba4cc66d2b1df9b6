/**
 * Finds the instances for a search text: the exact matches, followed by the "wider" matches, whose values only contain the search
 * words.
 */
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
import { formatQueryRejection } from '../format/rejections.js';

export interface FoundInstances {
  /**
   * The exact matches, which are the only ones that "Select all" selects. It is undefined while they load, and for a search with
   * `contains:`.
   */
  readonly exact: InstanceList | undefined;
  readonly wider: InstanceList | undefined;
  /** Whether the substring search is still running. `wider` then has the matches that were found so far. */
  readonly isWiderPending: boolean;
  /** The words that the substring search looks for. */
  readonly words: readonly SearchWord[];
  /** The exact matches followed by the substring matches, or undefined until the first result has arrived. */
  readonly rows: readonly ListedInstance[] | undefined;
  /** The keys of all substring matches that are not also exact matches, including those on later pages. */
  readonly widerKeys: readonly string[];
  /**
   * Whether some matching instances are not shown, because the list shows only one instance of each case (a root instance and
   * those that it has called).
   */
  readonly hasOmitted: boolean;
  readonly rejection: string | undefined;
}

/** Runs the exact search and, if needed, the substring search. If `query` is undefined, no request is sent. */
export function useFoundInstances(query: InstanceQuery | undefined, concerns: Concerns): FoundInstances {
  const exactQuery = query === undefined || isOnlyWider(query.line) ? undefined : query;
  const exact = useExactList(exactQuery, concerns);
  const widerLine = query && widerLineOf(query.line, exact.list);
  const widerQuery =
    query === undefined || widerLine === undefined ? undefined : { ...query, line: widerLine };
  const exactKeys = new Set(exact.list?.rows.map(({ processInstanceKey }) => processInstanceKey));
  // The substring search is expensive. So while the exact search has results, the substring search is repeated only when one of
  // its own results changes.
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
  const rejection = exact.rejection ?? wider.rejection;
  return {
    exact: exact.list,
    wider: wider.list,
    isWiderPending: wider.isPending,
    words: widerLine === undefined ? [] : wordsIn(instanceSearchOf([widerLine]).contains ?? ''),
    rows: widerRows === undefined ? exact.list?.rows : [...(exact.list?.rows ?? []), ...widerRows],
    widerKeys,
    hasOmitted:
      omitted.length + (exact.list?.omittedInstances ?? 0) + (wider.list?.omittedInstances ?? 0) > 0,
    rejection: rejection && formatQueryRejection(rejection),
  };
}

/**
 * Returns the keys of the instances to hide from the results of the substring search, because the exact search already shows
 * them. In a search for cases, this includes every instance with the same root instance as an exact match.
 */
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

/**
 * Loads the exact matches. Tags are not indexed, so a search by tag first covers only the newest instances, and a second request
 * covers all.
 */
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

/**
 * Loads the substring matches. Each round searches more instances, so that recent matches are shown before a long history has
 * been read.
 */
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

/** Loads one instance list. `list` keeps the previous rows while more rows or other columns of the same search are loading. */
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
