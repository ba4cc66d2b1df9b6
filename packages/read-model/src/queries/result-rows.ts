/** Conversions, visibility checks and paging that several queries share. */
import { isOnCalendar } from '@grevy/api';
import { type Access, type Key, keyFromText, keyToText } from '@grevy/protocol';
import { PROCESS_DEFINITION_FIELDS } from '../entities/process-definitions/fields.js';
import { PROCESS_INSTANCE_FIELDS } from '../entities/process-instances/fields.js';
import { type Page, QueryError, type Row, type SortField } from '../query.js';
import { countOf } from '../search/count.js';
import { dateText } from '../search/field.js';
import { matchingCondition } from '../search/matching.js';
import { rowsWithKeys } from '../search/rows.js';
import type { Searchable } from '../search/searchable.js';
import { HOUR_MS } from '../storage/column-values.js';
import { manyRows, pageOfRows } from '../storage/many-rows.js';
import type { Database, SqlValue } from '../storage/sqlite.js';

/** Converts a key to its stored form. An invalid key becomes -1, which no row has. */
export function keyOf(text: string): number {
  return keyFromText(text) ?? -1;
}

export function keyTextOf(key: number): string;
export function keyTextOf(key: number | null): string | null;
export function keyTextOf(key: number | null): string | null {
  return key === null ? null : keyToText(key as Key);
}

export function dateOf(epochMs: number): string;
export function dateOf(epochMs: number | null): string | null;
export function dateOf(epochMs: number | null): string | null {
  return epochMs === null ? null : dateText(epochMs);
}

/**
 * Converts a date to epoch milliseconds.
 * @throws {QueryError} unless the text is a valid date
 */
export function epochMsOf(date: string): number {
  const epochMs = isOnCalendar(date) ? Date.parse(date) : NaN;
  if (Number.isNaN(epochMs))
    throw new QueryError(`Expected a date such as 2026-12-18T22:24:44.123Z, but got '${date}'.`);
  return epochMs;
}

/** The numbers of the first and the last hour of a period. */
export function hoursOf(from: string, to: string): readonly [number, number] {
  return [Math.floor(epochMsOf(from) / HOUR_MS), Math.floor(epochMsOf(to) / HOUR_MS)];
}

/** Whether there is such a process instance, and the caller may see it. */
export function isVisible(database: Database, processInstanceKey: string, access: Access): boolean {
  return exists(database, PROCESS_INSTANCE_FIELDS, processInstanceKey, access);
}

/** Returns the keys of the process instances that the caller may see, in the given order. */
export function visibleAmong(
  database: Database,
  processInstanceKeys: readonly string[],
  access: Access,
): readonly string[] {
  const all = matchingCondition(database, PROCESS_INSTANCE_FIELDS, { kind: 'all', filters: [] }, access);
  const rows = manyRows<{ key: number }>(
    database,
    { key: 'key' },
    `FROM processInstances NOT INDEXED WHERE key IN (SELECT value FROM json_each(?)) AND ${all.sql}`,
    [JSON.stringify(processInstanceKeys.map(keyOf)), ...all.parameters],
  );
  const visible = new Set(rows.map(({ key }) => key));
  return processInstanceKeys.filter((key) => visible.has(keyOf(key)));
}

export function isDefinitionVisible(
  database: Database,
  processDefinitionKey: string,
  access: Access,
): boolean {
  return exists(database, PROCESS_DEFINITION_FIELDS, processDefinitionKey, access);
}

/** Whether a row has this key, and the caller may see it. */
export function exists(database: Database, entity: Searchable, key: string, access: Access): boolean {
  const all = matchingCondition(database, entity, { kind: 'all', filters: [] }, access);
  return (
    database
      .prepare(`SELECT 1 FROM ${rowsWithKeys(entity, 'SELECT ? AS wanted')} WHERE ${all.sql}`)
      .get(keyOf(key), ...all.parameters) !== undefined
  );
}

interface SortedPage {
  readonly sort: readonly SortField[];
  /** Columns that may be sorted by. */
  readonly fields: readonly string[];
  readonly from: number;
  readonly limit: number;
  /** The columns that together identify a row. They are appended to the sort order to break ties. */
  readonly last: string;
}

/** A query whose columns are strings, numbers or null. */
export interface RowsQuery {
  /** The SQL expression for each field of the result. */
  readonly columns: Readonly<Record<string, string>>;
  /** The query from its FROM clause on. */
  readonly rest: string;
  readonly parameters: readonly SqlValue[];
}

/** Reads one page of a query, and counts all of the query's rows. */
export function pageOf(
  database: Database,
  { columns, rest, parameters }: RowsQuery,
  { sort, fields, from, limit, last }: SortedPage,
  toRow: (row: Row) => Row,
): Page {
  const order = sort.map(({ field, order }) => {
    if (!fields.includes(field)) throw new QueryError(`There is no field '${field}' to sort by.`);
    return `${field}${order === 'DESC' ? ' DESC' : ''}`;
  });
  const shown = Object.entries(columns).map(([name, expression]) => `${expression} AS ${name}`);
  const sql = `SELECT ${shown.join(', ')} ${rest}`;
  const names = Object.fromEntries(Object.keys(columns).map((name) => [name, name]));
  const items = pageOfRows<Row>(
    database,
    names,
    `FROM (${sql}) ORDER BY ${[...order, last].join(', ')}`,
    parameters,
    { from, limit },
  );
  // A page that is not full is the last one, so the total follows from its offset without a count. An empty page is the exception
  // unless it is the first, because its offset may lie far beyond the last row.
  const isLast = items.length < limit && (items.length > 0 || from === 0);
  return {
    items: items.map(toRow),
    totalItems: isLast ? from + items.length : countOf(database, { sql, parameters }),
    hasMoreTotalItems: false,
    startCursor: null,
    endCursor: null,
  };
}
