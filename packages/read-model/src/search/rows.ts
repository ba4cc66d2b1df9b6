/**
 * Reads the rows of a page. SQLite writes them as one JSON text, which is faster than reading them value by value. The rows also
 * leave the query thread as that text.
 */
import { ROWS_PER_SIZE_CHECK } from '../limits.js';
import type { Json, Page, Row } from '../query.js';
import { resultCounter } from '../result-size.js';
import { jsonOfRows } from '../storage/many-rows.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import type { Searchable } from './searchable.js';
import { valueOf, type Field } from './field.js';

type Fields = Readonly<Record<string, Field>>;

/** A page of search results whose rows are still one unparsed JSON text. */
export interface FoundPage extends Omit<Page, 'items'> {
  readonly rows: string;
}

export function decodePage(entity: Searchable, { rows, ...page }: FoundPage): Page {
  return { items: rowsIn(rows, entity.fields), ...page };
}

/**
 * Reads the rows with these keys as JSON text.
 * @param keys values of the table's column `key`; the rows come in the same order
 */
export function textOfRows(
  database: Database,
  entity: Searchable,
  fields: Fields,
  keys: readonly SqlValue[],
): string {
  const columns = Object.values(fields).map((field) => valueOf(field.shown ?? field.source, entity.table));
  const from = rowsWithKeys(entity, 'SELECT value AS wanted FROM json_each(?)');
  const count = resultCounter();
  const parts: string[] = [];
  for (let first = 0; first < keys.length; first += ROWS_PER_SIZE_CHECK) {
    const wanted = JSON.stringify(keys.slice(first, first + ROWS_PER_SIZE_CHECK));
    parts.push(count(jsonOfRows(database, columns, from, [wanted])).slice(1, -1));
  }
  return `[${parts.filter((part) => part !== '').join()}]`;
}

/** Returns the FROM clause for the rows whose keys a query selects as `wanted`, in the order of that query. */
export function rowsWithKeys({ table, withKeys }: Searchable, keys: string): string {
  return withKeys?.(keys) ?? `(${keys}) CROSS JOIN ${table} ON ${table}.key = wanted`;
}

export function rowsIn(text: string, fields: Fields): readonly Row[] {
  const entries = Object.entries(fields);
  return (JSON.parse(text) as readonly SqlValue[][]).map((values) => {
    const row: Record<string, Json> = {};
    entries.forEach(([name, field], index) => {
      row[name] = field.toJson(values[index] ?? null);
    });
    return row;
  });
}
