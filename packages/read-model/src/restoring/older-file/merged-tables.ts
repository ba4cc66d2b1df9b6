/**
 * Describes how the tables of an older database file are merged into the read model: which tables are copied, and which columns
 * hold ids that are valid only within one file.
 */
import { MERGE_RULES } from '../../entities/table-rules.js';
import type { MergeRule, NumberedTable } from '../restoring.js';

function tablesOf(kind: MergeRule['kind']): readonly string[] {
  return Object.keys(MERGE_RULES).filter((table) => MERGE_RULES[table]?.kind === kind);
}

export const HISTORY_TABLES = tablesOf('history');
export const SUM_TABLES = tablesOf('sums');

/** The tables whose row ids are valid only within one database file. Each is listed after the tables that it refers to. */
export const NUMBERED_TABLES: Readonly<Record<string, NumberedTable>> = Object.fromEntries(
  Object.entries(MERGE_RULES).flatMap(([table, rule]) => (rule.kind === 'numbered' ? [[table, rule]] : [])),
);

/**
 * For each column name, the table whose row numbers the column holds. For example, a column `process` in any table refers to
 * `processes`.
 */
const REFERENCES: Readonly<Record<string, string>> = {
  process: 'processes',
  element: 'elements',
  actor: 'actors',
};

export function referencedTable(table: string, column: string): string | undefined {
  const rule = MERGE_RULES[table];
  return (rule?.kind === 'history' ? rule.references?.[column] : undefined) ?? REFERENCES[column];
}

/**
 * Whether the column is an id that is valid only within one database file. A row that is copied from an older file gets a new
 * value for such a column.
 */
export function isOwnNumber(table: string, column: string): boolean {
  const rule = MERGE_RULES[table];
  if (rule?.kind === 'numbered') return column === rule.id;
  return column === 'key' && rule?.kind === 'history' && rule.hasOwnKey === true;
}
