/** The files that an export of the history can give, for the server, the command line and the monitor. */
import { valuesOf } from './search/conditions.js';

export const EXPORT_CONTENTS = ['instances', 'user-tasks', 'event-log'] as const;
export type ExportContent = (typeof EXPORT_CONTENTS)[number];

export const EXPORT_FORMATS = ['csv', 'raw-csv', 'jsonl'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export const MEDIA_TYPES: Readonly<Record<ExportFormat, string>> = {
  csv: 'text/csv',
  'raw-csv': 'text/csv',
  jsonl: 'application/x-ndjson',
};

/** Returns the path of an export, relative to `/v2`. */
export function exportPath(content: ExportContent): string {
  return `/grevy/history/export/${content}`;
}

export function exportFileName(content: ExportContent, format: ExportFormat): string {
  return `${content}.${format === 'jsonl' ? 'jsonl' : 'csv'}`;
}

/** The names in a list that a person has typed, such as `total, customer.city`. */
export function variableNamesIn(list: string): readonly string[] {
  return valuesOf(list);
}
