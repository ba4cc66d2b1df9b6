/** Thousands of rows, read as one JSON text: that takes a third of the time that it takes value by value. */
import type { Database, SqlValue } from './sqlite.js';

type Columns<Name extends string> = Readonly<Record<Name, string>>;

/** @param columns names and their expressions, none of which gives a blob */
export function manyRows<Name extends string>(
  database: Database,
  columns: Columns<Name>,
  /** The query from its FROM on. */
  rest: string,
  parameters: readonly SqlValue[],
): Record<Name, null | number | string>[] {
  return rowsOfText(columns, textOfManyRows(database, columns, rest, parameters));
}

/** The same for `rowsOfText`, which another thread can call. */
export function textOfManyRows<Name extends string>(
  database: Database,
  columns: Columns<Name>,
  rest: string,
  parameters: readonly SqlValue[],
): string {
  const names = Object.keys(columns) as Name[];
  const shown = names.map((name) => `${columns[name]} AS ${name}`);
  const text = database
    .prepare(
      `SELECT json_group_array(json_array(${names.join(', ')})) AS found FROM (SELECT ${shown.join(', ')} ${rest})`,
    )
    .get(...parameters)?.['found'];
  return String(text);
}

export function rowsOfText<Name extends string>(
  columns: Columns<Name>,
  text: string,
): Record<Name, null | number | string>[] {
  const names = Object.keys(columns) as Name[];
  return (JSON.parse(text) as (null | number | string)[][]).map((values) => {
    const row = {} as Record<Name, null | number | string>;
    names.forEach((name, index) => {
      row[name] = values[index] ?? null;
    });
    return row;
  });
}
