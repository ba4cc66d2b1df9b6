/**
 * A fast path for a process instance search whose only filter is a business value or a tag. Counting the results takes one pass
 * through the candidates anyway. That pass also collects their keys, so the page needs no second search.
 */
import type { ValueFilter } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { FEW_TRIED_ROWS, MAX_TRIED_ROWS } from '../limits.js';
import type { Filter } from '../query.js';
import { expectScan, IS_PASSED, IS_READ, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { labelsWithValue, variablesWithValue } from './business-value.js';
import { countOf } from './count.js';
import { currentOwners, ownersByValue } from './current-variables.js';
import { matchingCondition } from './matching.js';
import { withProcessWords } from './process-words.js';
import type { Condition, Searchable } from './searchable.js';
import { join, NEVER, not } from './sql-conditions.js';
import { hasTag } from './tags.js';
import { triedValue } from './variable-filters.js';
import { listedVariables } from './variable-look-up.js';
import { IS_LONG_VALUE } from './variable-value.js';

export interface SoleValue {
  /** The SQL condition that selects the matching process instances. */
  readonly matching: Condition;
  /** A lower bound for the total, if more instances match than were listed. */
  readonly atLeast?: number;
}

/**
 * Lists the instances of a search by a single value. Returns undefined for any other search, or if too many variables would have
 * to be read.
 * @param maxListed the number of instances after which the listing stops
 */
export function soleValue(
  database: Database,
  entity: Searchable,
  filter: Filter,
  access: Access,
  maxListed: number,
): SoleValue | undefined {
  const [only, other] = partsOf(filter);
  if (entity.table !== 'processInstances' || only === undefined || other !== undefined) return undefined;
  const sole = withProcessWords(database, only, access);
  if (sole.kind === 'value') {
    const owners = ownersOfValue(database, entity, sole);
    return listed(database, entity, access, maxListed, owners, () => triedValue(database, entity, sole));
  }
  if (sole.kind !== 'field' || sole.field !== 'tags' || sole.comparison.operator !== '$eq') return undefined;
  const isTagged = hasTag(sole.comparison.value, entity.tagsOnlyOf);
  return listed(database, entity, access, maxListed, labeled(TAGGED, isTagged), () => isTagged);
}

/** Flattens nested AND filters into a list of filters that must all match. */
export function partsOf(filter: Filter): readonly Filter[] {
  return filter.kind === 'all' ? filter.filters.flatMap(partsOf) : [filter];
}

const TAGGED = 'processInstances INDEXED BY taggedInstances';

/** Returns a query for the instances that an index on their business id or tags finds, or no query if no instance can match. */
function labeled(from: string, { sql, parameters }: Condition): readonly Condition[] {
  if (sql === NEVER.sql) return [];
  return [{ sql: `SELECT key AS instance FROM ${from} WHERE ${IS_PASSED} AND ${sql}`, parameters }];
}

/**
 * Yields SQL queries for the instances that have a value in their business ID, their variables or their tags. It yields undefined
 * instead of a query if that would have to read too many rows.
 */
function* ownersOfValue(
  database: Database,
  entity: Searchable,
  filter: ValueFilter,
): Generator<Condition | undefined> {
  const { businessId, tags } = labelsWithValue(filter, entity);
  yield* labeled('processInstances INDEXED BY instancesByBusinessId', businessId);
  for (const each of variablesWithValue(database, filter)) {
    if (each.isBroad === true) yield* ownersOfBroad(database, each);
    else if (each.sql !== NEVER.sql) yield ownersByValue(each);
  }
  // Tags are searched last, because they have no index and are slow to search. If the value is frequent, the earlier queries
  // already reach the limit, and the tags are never read.
  yield* labeled(TAGGED, tags);
}

/**
 * Yields the SQL queries that find process instances by a variable condition that may match many variables. Short values are
 * found by scanning the index. Long values must be read from the table, and undefined is yielded if there are too many of them.
 */
function* ownersOfBroad(database: Database, variable: Condition): Generator<Condition | undefined> {
  expectScan();
  let found = listedVariables(database, variable, FEW_TRIED_ROWS);
  if (found === undefined) {
    const listLong = () => ({
      keys: listedVariables(database, join([IS_LONG_VALUE, variable], 'AND'), MAX_TRIED_ROWS),
    });
    // A cheap search of the long values comes first. If it already finds too many matches, the instances cannot be listed anyway,
    // so the scan of the short values is skipped.
    const early = withinRows(MAX_TRIED_ROWS / 4, listLong);
    if (early === undefined || early.keys !== undefined)
      yield ownersByValue(join([not(IS_LONG_VALUE), variable], 'AND'));
    found = (early ?? listLong()).keys;
  }
  if (found?.sql !== NEVER.sql) yield found && currentOwners(found);
}

function listed(
  database: Database,
  entity: Searchable,
  access: Access,
  maxListed: number,
  owners: Iterable<Condition | undefined>,
  tried: () => Condition,
): SoleValue | undefined {
  const visible = matchingCondition(database, entity, { kind: 'all', filters: [] }, access);
  const keys = new Set<number>();
  const hasListedKey = () => {
    const list = JSON.stringify([...keys]);
    const isListed = { sql: 'processInstances.key IN (SELECT value FROM json_each(?))', parameters: [list] };
    return join([visible, isListed], 'AND');
  };
  for (const place of owners) {
    if (place === undefined) return undefined;
    const { sql, parameters } = place;
    const select = `SELECT DISTINCT instance FROM (${sql}) LIMIT ${maxListed + 1}`;
    // The keys are read as one JSON text, which is many times faster than reading ten thousand rows.
    const found = database
      .prepare<{ keys: string }>(
        `WITH owners (key) AS (${select}) SELECT json_group_array(key) AS keys FROM owners`,
      )
      .get(...parameters);
    for (const key of JSON.parse(found?.keys ?? '[]') as readonly number[]) keys.add(key);
    if (keys.size <= maxListed) continue;
    const atLeast = visible.sql === IS_READ ? keys.size : countOfInstances(database, hasListedKey());
    return { matching: join([visible, tried()], 'AND'), atLeast };
  }
  return { matching: hasListedKey() };
}

function countOfInstances(database: Database, { sql, parameters }: Condition): number {
  return countOf(database, { sql: `SELECT 1 FROM processInstances WHERE ${sql}`, parameters });
}
