/** Reads thousands of rows as one JSON text, which takes a third of the time of reading them value by value. */
import { RESULT_LIMIT_BYTES, resultTooLarge } from '../result-size.js';
import type { Database, SqlRow, SqlValue } from './sqlite.js';

/** The SQL expression of each property of a row. None of them may give a blob. */
export type Columns<Row> = { readonly [Name in keyof Row]: string };

/**
 * Reads the rows of a query through one JSON text.
 * @param rest the query from its FROM clause on
 */
export function manyRows<Row>(
  database: Database,
  columns: Columns<Row>,
  rest: string,
  parameters: readonly SqlValue[],
): Row[] {
  return rowsOfText(columns, textOfManyRows(database, columns, rest, parameters));
}

/**
 * Reads one page of rows. The OFFSET is applied in an outer query to avoid a fault of SQLite 3.53: it turns EXISTS into a join,
 * and OFFSET then counts a row once for each of its matches.
 */
export function pageOfRows<Row>(
  database: Database,
  columns: Columns<Row>,
  rest: string,
  parameters: readonly SqlValue[],
  { from, limit }: { readonly from: number; readonly limit: number },
): Row[] {
  if (from === 0) return manyRows(database, columns, `${rest} LIMIT ?`, [...parameters, limit]);
  const names = Object.fromEntries(Object.keys(columns).map((name) => [name, name]));
  const page = `FROM (SELECT ${selected(columns)} ${rest} LIMIT ?) LIMIT ? OFFSET ?`;
  return rowsOfText(
    columns,
    textOfManyRows(database, names, page, [...parameters, from + limit, limit, from]),
  );
}

function selected(columns: Readonly<Record<string, string>>): string {
  return Object.entries(columns)
    .map(([name, sql]) => `${sql} AS ${name}`)
    .join(', ');
}

/** Reads the rows of a query as one JSON text. Another thread can turn the text into rows with `rowsOfText`. */
export function textOfManyRows(
  database: Database,
  columns: Readonly<Record<string, string>>,
  rest: string,
  parameters: readonly SqlValue[],
): string {
  return jsonOfRows(database, Object.keys(columns), `(SELECT ${selected(columns)} ${rest})`, parameters);
}

/**
 * Returns a JSON list that has one list of values for each row.
 * @throws {QueryError} for a text that is too large, before it reaches the heap
 */
export function jsonOfRows(
  database: Database,
  values: readonly string[],
  from: string,
  parameters: readonly SqlValue[],
): string {
  const row = database
    .prepare<{ jsonRows: string }>(
      `SELECT json_group_array(json_array(${values.join(', ')})) AS jsonRows FROM ${from}
       HAVING octet_length(jsonRows) <= ${RESULT_LIMIT_BYTES}`,
    )
    .get(...parameters);
  if (row === undefined) throw resultTooLarge();
  return row.jsonRows;
}

export function rowsOfText<Row>(columns: Columns<Row>, text: string): Row[] {
  const names = Object.keys(columns);
  return (JSON.parse(text) as SqlValue[][]).map((values) => {
    const row: SqlRow = {};
    names.forEach((name, index) => {
      row[name] = values[index] ?? null;
    });
    return row as Row;
  });
}
