/**
 * The search `contains:`, for parts of values (ADR 189). No index finds them, so the query reads the running instances and then
 * those that have ended, the newest first, and stops at a limit.
 */
import type { ValueMatch } from '@grevy/api';
import { wordsIn } from '@grevy/api/search';
import type { Access } from '@grevy/protocol';
import { ENTITIES } from '../../entities/entities.js';
import { CASES_PER_READ } from '../../limits.js';
import type { InstanceMasks } from '../../masking/instance-masks.js';
import type { Filter } from '../../query.js';
import { firstKeys } from '../../search/search.js';
import type { Database } from '../../storage/sqlite.js';
import { keyTextOf } from '../result-rows.js';
import { ValueMatches } from './value-matches.js';

export interface ValueSearch {
  readonly filter: Filter;
  readonly text: string;
  readonly limit: number;
  /** Instances that are read at the most. */
  readonly maxSearched: number;
  readonly masks: InstanceMasks | undefined;
}

export interface CasesByValue {
  readonly items: readonly { readonly key: string; readonly matches: readonly ValueMatch[] }[];
  readonly isComplete: boolean;
  readonly searchedInstances: number;
}

export function casesByValue(database: Database, search: ValueSearch, access: Access): CasesByValue {
  const { text, limit, maxSearched, masks } = search;
  const words = wordsIn(text);
  const items: CasesByValue['items'][number][] = [];
  let searchedInstances = 0;
  if (words.length === 0) return { items, isComplete: true, searchedInstances };
  const values = new ValueMatches(database, words, masks);
  for (const hasEnded of [false, true]) {
    const room = maxSearched - searchedInstances;
    const keys = newestKeys(database, search.filter, hasEnded, room + 1, access);
    for (let from = 0; from < Math.min(keys.length, room); from += CASES_PER_READ) {
      const batch = keys.slice(from, Math.min(from + CASES_PER_READ, room));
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
    }
    if (keys.length > room) return { items, isComplete: false, searchedInstances };
  }
  return { items, isComplete: true, searchedInstances };
}

function newestKeys(
  database: Database,
  filter: Filter,
  hasEnded: boolean,
  limit: number,
  access: Access,
): readonly number[] {
  const end: Filter = {
    kind: 'field',
    field: 'endDate',
    comparison: { operator: '$exists', value: hasEnded },
  };
  const sort = [{ field: hasEnded ? 'endDate' : 'startDate', order: 'DESC' }] as const;
  const query = { filter: { kind: 'all', filters: [filter, end] }, sort } as const;
  return firstKeys(database, ENTITIES['process-instances'], query, limit, access);
}
