/**
 * Computes the case names of the process instances or user tasks that a filter selects, and returns those that contain the
 * searched words (ADR 189). No index can find a part of a name, so the query scans the rows in sort order, up to a limit.
 */
import type { ValueMatch } from '@grevy/api';
import { containsWords } from '@grevy/api/search';
import { type Access, isPermitted } from '@grevy/protocol';
import { ENTITIES } from '../../entities/entities.js';
import { CASES_PER_READ, MAX_FEW_CANDIDATES, MAX_SEARCHED_CASES } from '../../limits.js';
import { MaskedNames } from '../../masking/masked-names.js';
import { maskedFilter } from '../../masking/masked-searches.js';
import { InstanceMasks } from '../../masking/instance-masks.js';
import type { Filter, SortField } from '../../query.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { firstKeys } from '../../search/search.js';
import { expectScan } from '../../storage/long-search.js';
import type { Database } from '../../storage/sqlite.js';
import type { QueryDefinition } from '../query-definition.js';
import { keyTextOf } from '../result-rows.js';
import { caseNamesOf, everyTextOf } from './case-names.js';
import { type CaseKind, type CaseRow, CaseRows } from './case-rows.js';
import { casesByValue } from './cases-by-value.js';

export interface CasesQuery {
  readonly kind: CaseKind;
  readonly filter: Filter;
  readonly sort: readonly SortField[];
  /** Words that the name must contain. For a user task they may also be in its own name or in that of its process. */
  readonly text: string;
  /**
   * Whether the words are searched in all values of the process instances instead of in their names. `casesByValue` then
   * determines the order, and the results have no case names.
   */
  readonly isInValues?: boolean;
  readonly limit: number;
  /** The maximum number of rows that are read. It cannot exceed `MAX_SEARCHED_CASES`. */
  readonly maxSearched?: number | undefined;
  /**
   * The names of the masked variables. Their values never appear in a case's display name, even if another variable repeats them.
   */
  readonly maskedVariables?: readonly string[];
}

export interface NamedCase {
  /** The key of the process instance or the user task. */
  readonly key: string;
  readonly caseName?: string | null;
  readonly matches?: readonly ValueMatch[];
}

export interface Cases {
  readonly items: readonly NamedCase[];
  /** Whether all rows were searched. It is false if the search stopped before the end of the order. */
  readonly isComplete: boolean;
  /** The number of instances that were searched. It is set only for a search in values. */
  readonly searchedInstances?: number;
}

export const CASES: QueryDefinition<CasesQuery, Cases> = {
  permission: 'of-each-kind',
  run: cases,
  merge: async (query, shards) => {
    const results = await shards.askAll(query);
    // The shards' results are interleaved (all first matches, then all second ones), so that cutting the list at the limit treats
    // all shards alike.
    const items = results
      .flatMap((result) => result.items.map((item, rank) => ({ item, rank })))
      .sort((one, other) => one.rank - other.rank)
      .map(({ item }) => item);
    return {
      items: items.slice(0, query.limit),
      isComplete: items.length <= query.limit && results.every(({ isComplete }) => isComplete),
      ...(query.isInValues === true && {
        searchedInstances: results.reduce((sum, { searchedInstances = 0 }) => sum + searchedInstances, 0),
      }),
    };
  },
  // Masked values are excluded before the search instead of afterwards. Otherwise `isComplete` could reveal that hidden values
  // contain the searched word.
  maskQuery: async (query, masking) => ({
    ...query,
    filter: await maskedFilter(query.kind, query.filter, masking),
    maskedVariables: masking.names.names,
  }),
  mask: (result) => Promise.resolve(result),
};

export function cases(database: Database, query: CasesQuery, access: Access): Cases {
  const { kind, filter, sort, text, limit, isInValues = false, maskedVariables = [] } = query;
  const maxSearched = Math.min(query.maxSearched ?? Infinity, MAX_SEARCHED_CASES);
  const masked = maskedVariables.length === 0 ? undefined : new MaskedNames(maskedVariables);
  const masks = masked && new InstanceMasks(database, masked);
  if (isInValues) return casesByValue(database, { filter, text, limit, maxSearched, masks }, access);
  const keys = firstKeys(database, ENTITIES[kind], { filter, sort }, maxSearched + 1, access);
  if (keys.length > MAX_FEW_CANDIDATES) expectScan();
  const rows = new CaseRows(database, kind, masked);
  const rootsOf = rootReader(database, kind, masked, access);
  const matches = containsWords(text);
  const items: NamedCase[] = [];
  for (let from = 0; from < Math.min(keys.length, maxSearched); from += CASES_PER_READ) {
    const batch = rows.of(keys.slice(from, Math.min(from + CASES_PER_READ, maxSearched)));
    const roots = rootsOf(batch);
    // A first check on the unmasked texts rules out most rows cheaply. Only for the remaining rows are the masked values of their
    // instances read.
    const candidates = batch.filter((row) => {
      const root = roots.get(row.root);
      return root === undefined ? matches(everyTextOf(row)) : matches(everyTextOf(row), everyTextOf(root));
    });
    for (const row of masks?.readingAhead(candidates, ({ instance }) => instance) ?? candidates) {
      const { caseName, searchedTexts } = caseNamesOf(kind, row, roots.get(row.root), masks);
      if (!matches(...searchedTexts)) continue;
      if (items.length === limit) return { items, isComplete: false };
      items.push({ key: keyTextOf(row.key), caseName });
    }
  }
  return { items, isComplete: keys.length <= maxSearched };
}

/**
 * Returns a function that reads the root process instances of the given search results. A result's case name comes from its root.
 * For a called instance, the caller must be permitted to read the root. For a user task that is not required, because task
 * workers usually have no permissions on instances.
 */
function rootReader(
  database: Database,
  kind: CaseKind,
  masked: MaskedNames | undefined,
  { permissions }: Access,
): (rows: readonly CaseRow[]) => ReadonlyMap<number | null, CaseRow> {
  const isVisible = ({ processDefinitionId }: CaseRow) =>
    kind === 'user-tasks' || isPermitted(permissions, READ_INSTANCES, processDefinitionId);
  let instances: CaseRows | undefined;
  return (rows) => {
    const keys = [...new Set(rows.flatMap(({ root }) => root ?? []))];
    if (keys.length === 0) return new Map();
    instances ??= new CaseRows(database, 'process-instances', masked);
    const roots = instances.of(keys).filter(isVisible);
    return new Map(roots.map((root) => [root.key, root]));
  };
}
