/** Reads thousands of rows as one JSON text, which takes a third of the time of reading them value by value. */
import type { Database, SqlRow, SqlValue } from './sqlite.js';

/** The SQL expression of each property of a row. None of them may give a blob. */
export type Columns<Row> = Readonly<Record<keyof Row, string>>;

/** @param rest the query from its FROM clause on */
export function manyRows<Row>(
  database: Database,
  columns: Columns<Row>,
  rest: string,
  parameters: readonly SqlValue[],
): Row[] {
  return rowsOfText(columns, textOfManyRows(database, columns, rest, parameters));
}

/** The first half of `manyRows`. Another thread can turn the text into rows with `rowsOfText`. */
export function textOfManyRows(
  database: Database,
  columns: Readonly<Record<string, string>>,
  rest: string,
  parameters: readonly SqlValue[],
): string {
  const shown = Object.entries(columns).map(([name, sql]) => `${sql} AS ${name}`);
  const text = database
    .prepare<{ found: string }>(
      `SELECT json_group_array(json_array(${Object.keys(columns).join(', ')})) AS found FROM (SELECT ${shown.join(', ')} ${rest})`,
    )
    .get(...parameters)?.found;
  return text ?? '[]';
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
