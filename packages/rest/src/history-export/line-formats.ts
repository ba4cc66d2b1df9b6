/** Writes the rows of an export as CSV or as JSON lines. A line comes in parts, so that only one long value is in memory at a time. */
import { BYTE_ORDER_MARK, type Cell, CSV_LINE_END, type CsvDialect, csvField } from '@grevy/api/csv';
import type { ExportFormat } from '@grevy/api/history-exports';
import type { Table } from './table.js';

export interface LineFormat {
  readonly header: string;
  beginLine(cells: readonly Cell[]): string;
  /**
   * Formats one variable of a line.
   * @param json undefined for a missing variable
   * @param isFirst whether no earlier variable in the line has a value
   */
  variable(name: string, json: string | undefined, isFirst: boolean): string;
  endLine(trailingCells: readonly Cell[]): string;
}

export function lineFormatOf(
  format: ExportFormat,
  table: Table,
  variableNames: readonly string[],
): LineFormat {
  switch (format) {
    case 'csv':
      return csv('spreadsheet', table, variableNames);
    case 'raw-csv':
      return csv('raw', table, variableNames);
    case 'jsonl':
      return jsonLines(table, variableNames.length > 0);
  }
}

function csv(
  dialect: CsvDialect,
  { columns, trailingColumns = [], variablePrefix }: Table,
  variableNames: readonly string[],
): LineFormat {
  const beginLine = (cells: readonly Cell[]) => cells.map((cell) => csvField(cell, dialect)).join(',');
  const names = [...columns, ...variableNames.map((name) => variablePrefix + name), ...trailingColumns];
  return {
    header: (dialect === 'spreadsheet' ? BYTE_ORDER_MARK : '') + beginLine(names) + CSV_LINE_END,
    beginLine,
    variable: (_name, json) => `,${json === undefined ? '' : csvField({ text: json }, dialect)}`,
    endLine: (cells) => (cells.length === 0 ? '' : `,${beginLine(cells)}`) + CSV_LINE_END,
  };
}

function jsonLines({ columns, trailingColumns = [] }: Table, hasVariables: boolean): LineFormat {
  const labels = columns.map((name) => `${JSON.stringify(name)}:`);
  const jsonOf = (cell: Cell) =>
    typeof cell === 'object' && cell !== null ? cell.text : JSON.stringify(cell);
  return {
    header: '',
    beginLine: (cells) => {
      const properties = labels.map((label, index) => label + jsonOf(cells[index] ?? null));
      return `{${properties.join(',')}${hasVariables ? ',"variables":{' : ''}`;
    },
    variable: (name, json, isFirst) =>
      json === undefined ? '' : `${isFirst ? '' : ','}${JSON.stringify(name)}:${json}`,
    endLine: (cells) => {
      const properties = trailingColumns.map((name, index) => `,"${name}":${jsonOf(cells[index] ?? null)}`);
      return `${hasVariables ? '}' : ''}${properties.join('')}}\n`;
    },
  };
}
