/** Defines the table of an export: its columns, and its rows for a group of process instances. */
import type { ProcessInstance } from '@grevy/api';
import type { Cell } from '@grevy/api/csv';
import type { Permission } from '@grevy/protocol';
import type { HistoryReader } from './history-reader.js';

export interface ExportedRow {
  /** The instance whose variables are added to the row. */
  readonly processInstanceKey: string;
  /** One cell for each column. */
  readonly cells: readonly Cell[];
  /** One cell for each trailing column. */
  readonly trailingCells?: readonly Cell[];
}

export interface Table {
  readonly summary: string;
  /** The permissions that the export needs. The caller must have one from each inner list, on at least one resource. */
  readonly needs: readonly (readonly [Permission, ...Permission[]])[];
  readonly columns: readonly string[];
  /** The columns that follow the variables, so that the positions of the other columns stay fixed. */
  readonly trailingColumns?: readonly string[];
  /** The prefix of each variable's column name in CSV. */
  readonly variablePrefix: string;
  rowsOf(instances: readonly ProcessInstance[], reader: HistoryReader): AsyncIterable<readonly ExportedRow[]>;
}

export type Columns<Source> = Readonly<Record<string, (source: Source) => Cell>>;

export function cellsOf<Source>(columns: Columns<Source>, source: Source): readonly Cell[] {
  return Object.values(columns).map((cell) => cell(source));
}

export function durationMs(start: string | null, end: string | null): number | null {
  return start === null || end === null ? null : Date.parse(end) - Date.parse(start);
}

export function listCell(items: readonly string[]): Cell {
  return { text: JSON.stringify(items) };
}
