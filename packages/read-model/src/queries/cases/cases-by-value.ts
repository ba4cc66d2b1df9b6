/**
 * Implements the search `contains:`, which finds instances by a substring of their variable values (ADR 189). No index supports
 * that, so the query scans the running instances and then the ended ones, newest first, up to a limit.
 */
import type { ValueMatch } from '@grevy/api';
import { wordsIn } from '@grevy/api/search';
import type { Access } from '@grevy/protocol';
import { ENTITIES } from '../../entities/entities.js';
import { CASES_PER_READ, MAX_FEW_CANDIDATES, MAX_QUICKLY_SEARCHED_CASES } from '../../limits.js';
import type { InstanceMasks } from '../../masking/instance-masks.js';
import type { Filter } from '../../query.js';
import { firstKeys } from '../../search/search.js';
import { announceLongSearch, expectScan } from '../../storage/long-search.js';
import type { Database } from '../../storage/sqlite.js';
import { keyTextOf } from '../result-rows.js';
import { ValueMatches } from './value-matches.js';

export interface ValueSearch {
  readonly filter: Filter;
  readonly text: string;
  readonly limit: number;
  /** The maximum number of instances that are read. */
  readonly maxSearched: number;
  readonly masks: InstanceMasks | undefined;
}

export interface CasesByValue {
  readonly items: readonly { readonly key: string; readonly matches: readonly ValueMatch[] }[];
  readonly isComplete: boolean;
  readonly searchedInstances: number;
}

const PHASES = [
  { states: ['ACTIVE', 'SUSPENDED'], newestBy: 'startDate' },
  { states: ['COMPLETED', 'TERMINATED'], newestBy: 'endDate' },
] as const;

export function casesByValue(database: Database, search: ValueSearch, access: Access): CasesByValue {
  const { text, limit, maxSearched, masks } = search;
  const words = wordsIn(text);
  const items: CasesByValue['items'][number][] = [];
  let searchedInstances = 0;
  if (words.length === 0) return { items, isComplete: true, searchedInstances };
  const values = new ValueMatches(database, words, masks);
  for (const keys of batchesOfKeys(database, search.filter, maxSearched + 1, access)) {
    const batch = keys.slice(0, maxSearched - searchedInstances);
    const candidates = values.candidatesAmong(batch);
    for (const candidate of masks?.readingAhead(candidates, ({ instance }) => instance) ?? candidates) {
      const matches = values.of(candidate);
      if (matches === undefined) continue;
      if (items.length === limit) {
        searchedInstances += batch.indexOf(candidate.instance);
        return { items, isComplete: false, searchedInstances };
      }
      items.push({ key: keyTextOf(candidate.instance), matches });
    }
    searchedInstances += batch.length;
    if (batch.length < keys.length) return { items, isComplete: false, searchedInstances };
  }
  return { items, isComplete: true, searchedInstances };
}

function* batchesOfKeys(
  database: Database,
  filter: Filter,
  limit: number,
  access: Access,
): Generator<readonly number[]> {
  let room = limit;
  for (const { states, newestBy } of PHASES) {
    const inState: Filter = { kind: 'field', field: 'state', comparison: { operator: '$in', value: states } };
    const query = {
      filter: { kind: 'all', filters: [filter, inState] },
      sort: [{ field: newestBy, order: 'DESC' }],
    } as const;
    const newest = (count: number) =>
      firstKeys(database, ENTITIES['process-instances'], query, count, access);
    let keys = newest(Math.min(room, MAX_QUICKLY_SEARCHED_CASES));
    const isLong = keys.length === MAX_QUICKLY_SEARCHED_CASES;
    if (isLong) announceLongSearch();
    for (let from = 0; from < keys.length; from += CASES_PER_READ) {
      yield keys.slice(from, from + CASES_PER_READ);
      // Fetch the keys of the older instances only after the newest ones have been searched. A frequent word fills the result
      // before that, which saves this second query.
      if (!isLong || from + CASES_PER_READ !== MAX_QUICKLY_SEARCHED_CASES) continue;
      keys = newest(room);
      if (keys.length > MAX_FEW_CANDIDATES) expectScan();
    }
    room -= keys.length;
  }
}
