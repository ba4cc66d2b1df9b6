/**
 * Counts the rows that a search finds. Counters give the total where they can, and otherwise the rows are counted up to a limit.
 */
import type { Access } from '@grevy/protocol';
import {
  MAX_COUNTED_ROWS,
  MAX_OPTIONAL_TOTAL,
  MAX_ROWS_COUNTED_BY_VARIABLE,
  MAX_ROWS_FOR_OPTIONAL_TOTAL,
} from '../limits.js';
import type { Filter, Page, Query } from '../query.js';
import { IS_READ, soonerOf, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { isScan } from './candidates.js';
import { countOf } from './count.js';
import { ownersByValue } from './current-variables.js';
import type { Field } from './field.js';
import { frequentVariable, type FrequentVariable } from './frequent-variable.js';
import { matchingCondition } from './matching.js';
import type { Condition, Searchable } from './searchable.js';
import { partsOf } from './sole-value.js';

export type Total = Pick<Page, 'totalItems' | 'hasMoreTotalItems'>;

/**
 * Returns the number of matches of a search.
 * @param matching the SQL condition of the whole query
 * @param frequent set if the query filters by a variable value that many instances have
 */
export function totalOf(
  database: Database,
  entity: Searchable,
  query: Query,
  access: Access,
  matching: Condition,
  frequent: FrequentVariable | undefined,
): Total {
  const { filter, maxTotal = MAX_COUNTED_ROWS } = query;
  const counted = countedTotal(database, entity, filter, access);
  if (counted !== undefined) return exactTotal(counted);
  const rows = rowsOf(entity, matching);
  if (entity.hasExactTotal === true && query.maxTotal === undefined)
    return exactTotal(countOf(database, rows));
  const inOrder = () => countBeyond(database, rows, maxTotal);
  const lookedUp = () => countBeyond(database, lookedUpRows(database, entity, filter, access), maxTotal);
  const total =
    frequent !== undefined
      ? countWithVariable(database, rows, frequent, maxTotal)
      : isScan(matching)
        ? soonerOf(inOrder, lookedUp)
        : inOrder();
  return cappedTotal({ maxTotal }, total) ?? exactTotal(total);
}

/**
 * Counts the matches of a search that filters by a variable, which means reading all variables of that name. Gives up and returns
 * undefined if that would read too many rows.
 */
export function cheapTotal(
  database: Database,
  entity: Searchable,
  query: Query,
  access: Access,
): Total | undefined {
  const total = withinRows(MAX_ROWS_FOR_OPTIONAL_TOTAL, () =>
    countBeyond(database, lookedUpRows(database, entity, query.filter, access), MAX_COUNTED_ROWS),
  );
  return total === undefined ? undefined : (cappedTotal(query, total) ?? exactTotal(total));
}

/**
 * Returns the number of matches at which counting may stop. Returns undefined if the caller needs the exact total. The cap is
 * meant for searches that have to read every match in order to count it.
 */
export function optionalTotalCap({ isTotalOptional, maxTotal, page }: Query): number | undefined {
  if (isTotalOptional !== true || maxTotal !== undefined || page.kind !== 'offset') return undefined;
  return Math.min(Math.max(MAX_OPTIONAL_TOTAL, page.from + page.limit), MAX_COUNTED_ROWS);
}

/**
 * Whether the search's filter selects root process instances, and otherwise uses only fields that have precomputed counts.
 * Counting the results is then expensive: no index selects root instances, so every row has to be read.
 */
export function countsAllRoots({ counters }: Searchable, filter: Filter, { subset }: Condition): boolean {
  if (counters === undefined || subset !== undefined) return false;
  const [only, other] = partsOf(filter).filter((part) => !usesOnly(part, counters.fields));
  if (only?.kind !== 'field' || other !== undefined) return false;
  const { operator, value } = only.comparison;
  return only.field === 'parentProcessInstanceKey' && operator === '$exists' && !value;
}

export function exactTotal(totalItems: number): Total {
  return { totalItems, hasMoreTotalItems: false };
}

function rowsOf(
  { table, from = { sql: table, parameters: [] } }: Searchable,
  { sql, parameters }: Condition,
): Condition {
  return { sql: `SELECT key FROM ${from.sql} WHERE ${sql}`, parameters: [...from.parameters, ...parameters] };
}

function lookedUpRows(database: Database, entity: Searchable, filter: Filter, access: Access): Condition {
  return rowsOf(entity, matchingCondition(database, entity, filter, access, true));
}

/**
 * Counts the matches of a search that filters by a variable value which many instances have. Counting stops one row after the
 * limit.
 */
function countWithVariable(
  database: Database,
  rows: Condition,
  frequent: FrequentVariable,
  limit: number,
): number {
  const owners = ownersOf(frequent);
  const most = owners === undefined ? 0 : countBeyond(database, owners, limit);
  if (most > limit) return most;
  const byVariable = () => countBeyond(database, rowsByVariable(frequent), limit);
  if (frequent.others.sql === IS_READ) return byVariable();
  // The matches can also be counted by going through the instances instead of the variables. That is faster if the other
  // conditions are more selective than the variable, as `state = ACTIVE` is in a long history.
  const byInstance = () => countBeyond(database, rows, limit);
  return withinRows(MAX_ROWS_COUNTED_BY_VARIABLE, byVariable) ?? soonerOf(byInstance, byVariable);
}

/** Returns the capped total for a search with at least `atLeast` rows, or undefined if that number is within the cap. */
export function cappedTotal(
  { maxTotal = MAX_COUNTED_ROWS }: Pick<Query, 'maxTotal'>,
  atLeast: number,
): Total | undefined {
  return atLeast > maxTotal ? { totalItems: maxTotal, hasMoreTotalItems: true } : undefined;
}

/** Counts all rows that match the filter, however long that takes. */
export function countAll(database: Database, entity: Searchable, filter: Filter, access: Access): number {
  const parts = entity.parts?.(database, entity, filter);
  if (parts !== undefined)
    return parts.reduce((sum, part) => sum + countAll(database, part, filter, access), 0);
  const frequent = frequentVariable(database, entity, filter, access);
  const owners = frequent === undefined ? undefined : ownersOf(frequent);
  return countOf(database, owners ?? lookedUpRows(database, entity, filter, access));
}

/**
 * Returns SQL for the keys of the instances that have a matching variable, using only the index of variables. Returns undefined
 * if the filter has other conditions too. The result may briefly include instances whose rows are not written yet, so it is used
 * only for large totals, where that error does not matter.
 */
function ownersOf({ variable, others }: FrequentVariable): Condition | undefined {
  if (others.sql !== IS_READ || variable.readsValue === true) return undefined;
  const { sql, parameters } = ownersByValue(variable);
  return { sql: `SELECT DISTINCT instance FROM (${sql})`, parameters };
}

/** Counts the rows of a query, and stops one row after the limit. */
function countBeyond(database: Database, { sql, parameters }: Condition, limit: number): number {
  return countOf(database, { sql: `${sql} LIMIT ${limit + 1}`, parameters });
}

/** Selects the same process instances as the whole query, but finds them through the variables that have the searched value. */
function rowsByVariable({ variable, others }: FrequentVariable): Condition {
  const owners = ownersByValue(variable);
  return {
    sql: `SELECT DISTINCT processInstances.key FROM (${owners.sql}) v
          CROSS JOIN processInstances ON processInstances.key = v.instance WHERE ${others.sql}`,
    parameters: [...owners.parameters, ...others.parameters],
  };
}

/** Returns the total from the counter table, or undefined unless that table has every field that the filter uses. */
function countedTotal(
  database: Database,
  { counters, permission }: Searchable,
  filter: Filter,
  access: Access,
): number | undefined {
  if (counters === undefined || !usesOnly(filter, counters.fields)) return undefined;
  // The caller's access must also be checked on the table of precomputed counts. That table has its own columns for the tenant
  // and the process, so it gets its own `Searchable` description.
  const tenantId = counters.fields.tenantId?.source;
  const counts: Searchable = {
    ...counters,
    tenantId,
    permission: { ...permission, resourceId: counters.fields.processDefinitionId?.source },
    keyField: '',
    isReplicated: false,
  };
  const { sql, parameters } = matchingCondition(database, counts, filter, access);
  const from = counters.rows === undefined ? counters.table : `(${counters.rows}) AS ${counters.table}`;
  const sum = database
    .prepare<{ n: number | null }>(`SELECT sum(n) AS n FROM ${from} WHERE ${sql}`)
    .get(...parameters);
  return sum?.n ?? 0;
}

function usesOnly(filter: Filter, fields: Readonly<Record<string, Field>>): boolean {
  if (filter.kind === 'field') return filter.field in fields;
  return 'filters' in filter && filter.filters.every((part) => usesOnly(part, fields));
}
