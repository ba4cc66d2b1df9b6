/**
 * Speeds up a search whose rows are needed only for the process instances that another search finds (`Query.neededFor`). If those
 * instances are few, the search is restricted to them.
 */
import { type Access, type Key, keyToText } from '@grevy/protocol';
import { FEW_LOOKED_UP_ROWS } from '../limits.js';
import type { Filter, Query } from '../query.js';
import { withinRows } from '../storage/long-search.js';
import { manyRows } from '../storage/many-rows.js';
import type { Database } from '../storage/sqlite.js';
import { Candidates } from './candidates.js';
import { conditionOfAll } from './condition.js';
import type { FoundPage } from './rows.js';
import { search } from './search.js';
import type { Searchable } from './searchable.js';
import { ALWAYS } from './sql-conditions.js';

interface OtherSearch {
  readonly entity: Searchable;
  readonly filter: Filter;
}

export function searchNeededRows(
  database: Database,
  entity: Searchable,
  query: Query,
  other: OtherSearch,
  access: Access,
): FoundPage {
  const short = withinRows(FEW_LOOKED_UP_ROWS, () => search(database, entity, query, access));
  if (short !== undefined) return short;
  const value = instancesOf(database, other);
  if (value === undefined) return search(database, entity, query, access);
  const isNeeded: Filter = {
    kind: 'field',
    field: 'processInstanceKey',
    comparison: { operator: '$in', value },
  };
  const filters = query.filter.kind === 'all' ? query.filter.filters : [query.filter];
  return search(
    database,
    entity,
    { ...query, filter: { kind: 'all', filters: [...filters, isNeeded] } },
    access,
  );
}

/**
 * Returns the keys of the process instances whose rows match the given search. Returns undefined if there are too many, or if
 * they cannot be determined.
 */
function instancesOf(database: Database, { entity, filter }: OtherSearch): readonly string[] | undefined {
  const { table, variablesOf } = entity;
  if (variablesOf === undefined) return undefined;
  const all = new Candidates(database, table, ALWAYS);
  const candidates = all.narrowedBy([
    conditionOfAll(database, entity, [filter], { candidates: all, isLookingUp: false }),
  ]);
  if (candidates.fewCount === undefined) return undefined;
  const { sql, parameters } = candidates.select(`${variablesOf.instance} AS instance`);
  return manyRows<{ instance: Key }>(database, { instance: 'instance' }, `FROM (${sql})`, parameters).map(
    ({ instance }) => keyToText(instance),
  );
}
