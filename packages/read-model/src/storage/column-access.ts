/** Reads the columns of rows with functions that are generated for one table, so that V8 need not look up names (ADR 3). */
import { generated } from '@grevy/protocol/schema';
import type { SqlValue } from './sqlite.js';

/** A set of columns with one bit for each, starting at the lowest bit. Beyond 32 columns, several share a bit. */
export type ColumnMask = number;

/** Appends the values of some columns. */
export type ReadColumns<Row> = (row: Row, values: SqlValue[]) => void;

export function columnReader<Row>(columns: readonly (keyof Row & string)[]): ReadColumns<Row> {
  return generated(
    `(row, values) => { ${columns.map((column) => `values.push(row.${column});`).join(' ')} }`,
    {},
  );
}

/** Generates a function that returns the columns in which two rows differ. */
export function columnComparer<Row>(
  columns: readonly (keyof Row & string)[],
): (one: Row, other: Row) => ColumnMask {
  const bits = columns.map((column, index) => `(one.${column} === other.${column} ? 0 : ${1 << index})`);
  return generated(`(one, other) => ${bits.join(' | ')}`, {});
}
