/**
 * The types that describe how an entity of the read model is exported to an analytics table, and SQL helpers for these exports.
 */
import type { MaskedNames } from '../masking/masked-names.js';
import type { MaskedValues } from '../masking/masked-values.js';
import { KEYS_PER_PARTITION } from '../storage/column-values.js';
import type { Database } from '../storage/sqlite.js';
import type { ChangedKind } from './changed-keys.js';

/**
 * The value of an exported column. Keys are decimal strings, times are epoch milliseconds, booleans are 0 and 1, and JSON is
 * text.
 */
export type ExportedValue = string | number | null | readonly string[];

export type ExportedRow<Column extends string = string> = Record<Column, ExportedValue>;

/** The context that determines which values an export shows. */
export interface ExportContext {
  readonly database: Database;
  /** The names of the masked variables, or undefined if no variable is masked. */
  readonly maskedNames: MaskedNames | undefined;
  /** Returns the values of the masked variables of a process instance and of its parent instances. */
  maskedValuesOf(processInstanceKey: ExportedValue): MaskedValues;
}

export interface TableExport<Column extends string = string> {
  /**
   * The kind of entity whose changes cause rows of this table to be exported. The keys of the changed entities select the rows.
   */
  readonly kind: ChangedKind;
  /**
   * The source table in the read model, which has the alias `r` in all SQL. `keyColumn` is its column with the keys of `kind`.
   */
  readonly table: string;
  readonly keyColumn: string;
  /** The SQL that replaces the usual reads of `table`, if that does not have all rows. */
  readonly reads?: {
    /** The rows `r` whose keys are in the JSON list `?`. */
    readonly withKeys: string;
    /** The rows of the process instances in the JSON list `?1`. */
    readonly ofInstances: string;
    /** Selects the first `?3` keys from `?1` to `?2`. */
    readonly keysBetween: string;
  };
  /** Whether the rows describe deployed resources, which every partition has. */
  readonly isDeployed?: true;
  readonly joins?: string;
  readonly only?: string;
  /** SQL for each column. */
  readonly columns: Readonly<Record<Column, string>>;
  /** The number of keys that are read at once. It is set for tables whose rows can be large. */
  readonly pageSize?: number;
  /**
   * An SQL query for the keys of further rows that must be exported again, because they depend on changed process instances. `?1`
   * is a JSON list of the instances that have changed after the log position `?2`.
   */
  readonly dependentKeys?: string;
  /** Hides the values of masked variables in a row. A table without this function has only ids, names from models and times. */
  mask?(row: ExportedRow<Column>, context: ExportContext): void;
  /** An SQL condition that selects the rows for which `prepare` must be called. */
  readonly isIncomplete?: string;
  /** Adds missing values to an exported row, before the row is masked. */
  prepare?(row: ExportedRow<Column>, context: ExportContext): void;
  /** Gives a row its final form after it is masked. */
  finish?(row: ExportedRow<Column>): void;
}

/** The tables of an entity by their names in the target, or the reason why the entity is not exported. */
export type EntityExport = Readonly<Record<string, TableExport>> | string;

export function tableExport<Column extends string>(description: TableExport<Column>): TableExport<Column> {
  return description;
}

/** Returns SQL that converts a key from its stored form to the decimal 64-bit form that clients see. */
export function keyText(key: string): string {
  return `CAST(${key} + ${key} / ${KEYS_PER_PARTITION} * ${2 ** 51 - KEYS_PER_PARTITION} AS TEXT)`;
}

const FIRST_MS = Date.parse('0001-01-01T00:00:00.000Z');
const LAST_MS = Date.parse('9999-12-31T23:59:59.999Z');

/**
 * Returns SQL that clamps a time to the years that databases and their clients can represent. A due date or a controlled clock
 * may lie outside them.
 */
export function time(epochMs: string): string {
  return `min(max(${epochMs}, ${FIRST_MS}), ${LAST_MS})`;
}

/** Like `time`, but converts 0 to null. The read model stores 0 for an unknown start time that lies before the kept history. */
export function knownTime(epochMs: string): string {
  return time(`nullif(${epochMs}, 0)`);
}

export function nameAmong(index: string, names: readonly string[]): string {
  return `CASE ${index} ${names.map((name, each) => `WHEN ${each} THEN '${name}'`).join(' ')} ELSE 'UNKNOWN' END`;
}

export function list(json: string): string {
  return `json(iif(json_valid(${json}), ${json}, '[]'))`;
}

/**
 * SQL joins that add the BPMN element, the definition and the process to the rows of a table. The last two are outer joins,
 * because the definition may be missing after a gap in the history.
 */
export const PLACE_JOINS = `CROSS JOIN elements e ON e.id = r.element
  LEFT JOIN definitions d ON d.key = e.definition LEFT JOIN processes p ON p.id = d.process`;

export const PLACE_COLUMNS = {
  process_instance_key: keyText('r.instance'),
  process_definition_key: keyText('e.definition'),
  process_id: "coalesce(p.processId, '')",
  element_id: 'e.elementId',
  element_name: 'e.name',
  tenant_id: "coalesce(p.tenantId, '')",
};

/**
 * Hides sensitive values in the given columns of an exported row, which contain text or lists of text. It hides the values of the
 * masked variables of the row's process instance.
 */
export function hideIn<Column extends string>(
  row: ExportedRow<Column | 'process_instance_key'>,
  columns: readonly Column[],
  context: ExportContext,
): void {
  for (const column of columns) {
    const value: ExportedValue = row[column];
    if (value === null || typeof value === 'number' || value.length === 0) continue;
    const values = context.maskedValuesOf(row.process_instance_key);
    row[column] = typeof value === 'string' ? values.hideIn(value) : value.map((text) => values.hideIn(text));
  }
}
