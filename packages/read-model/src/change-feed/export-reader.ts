/**
 * Reads the rows of one partition in the form of the tables for analysts, with masking and variable filters applied.
 *
 * SQLite turns a page of rows into one JSON text, which costs a fraction of reading them column by column. Only the rows that need
 * JavaScript are parsed.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { EXPORTED_CHARACTERS_PER_SNAPSHOT, EXPORTED_KEYS_PER_PAGE } from '../limits.js';
import { MaskedNames } from '../masking/masked-names.js';
import { InstanceMasks } from '../masking/instance-masks.js';
import { NO_VALUES } from '../masking/masked-values.js';
import { keyOf } from '../queries/result-rows.js';
import { rowsOfText } from '../storage/many-rows.js';
import type { Database } from '../storage/sqlite.js';
import { inSnapshot } from '../storage/transaction.js';
import type { FeedStep } from './change-feed.js';
import { EXPORTED_TABLE_NAMES, EXPORTED_TABLES, type ExportedTable } from './exported-tables.js';
import { remaskedInstances } from './remasked-instances.js';
import type { ExportContext, ExportedRow, ExportedValue, TableExport } from './table-export.js';

/**
 * The rules that mask and filter exported variables. Each is a list of case-insensitive names, in which `*` matches any
 * characters.
 */
export interface VariableRules {
  readonly maskedVariables: readonly string[];
  /** The variables to export. An empty list includes all variables. */
  readonly includeVariables: readonly string[];
  readonly excludeVariables: readonly string[];
}

export type RowBatch = { readonly table: ExportedTable; readonly characters: number } & (
  | {
      readonly kind: 'text';
      /** The rows as a JSON list of lists, with the columns of `EXPORTED_TABLES`. */ readonly json: string;
    }
  | { readonly kind: 'rows'; readonly rows: readonly ExportedRow[] }
  /**
   * The keys of the variables that the filters exclude. The target database may still have them from an export with other
   * filters.
   */
  | { readonly kind: 'filtered'; readonly keys: readonly string[] }
);

/** The table and the key up to which all rows have been copied. */
export interface CopyCursor {
  readonly table: ExportedTable;
  readonly afterKey: number;
}

export const START_OF_COPY: CopyCursor = { table: 'process_definitions', afterKey: 0 };

/** Which rows are exported. With `masked`, only the rows in which masking hides something are exported. */
type Selection = 'all' | 'masked';

export class ExportReader {
  readonly #masked: MaskedNames | undefined;
  readonly #included: MaskedNames | undefined;
  readonly #excluded: MaskedNames | undefined;
  readonly #selects = new Map(EXPORTED_TABLE_NAMES.map((name) => [name, selectOf(EXPORTED_TABLES[name])]));

  constructor(
    private readonly database: Database,
    private readonly partitionId: number,
    rules: VariableRules,
  ) {
    const namesOf = (names: readonly string[]) => (names.length === 0 ? undefined : new MaskedNames(names));
    this.#masked = namesOf(rules.maskedVariables);
    this.#included = namesOf(rules.includeVariables);
    this.#excluded = namesOf(rules.excludeVariables);
  }

  /**
   * Returns the current version of the rows that the step has changed, which may be newer than the step. Deleted rows are left
   * out.
   */
  changedRows(step: FeedStep): Iterable<RowBatch> {
    return this.#inSnapshots(this.#changedRows(step));
  }

  /**
   * Returns the next rows for a full export of all tables. `next` is the cursor at which the export continues, or undefined after
   * the last rows.
   */
  copiedRows({ table, afterKey }: CopyCursor, maxKeys: number) {
    const { table: source, keyColumn, isDeployed, reads }: TableExport = EXPORTED_TABLES[table];
    const lowest = isDeployed ? 0 : makeKey(this.partitionId, 0);
    const highest = isDeployed ? Number.MAX_SAFE_INTEGER : makeKey(this.partitionId, MAX_KEY_COUNTER);
    const keys = this.#keys(
      reads?.keysBetween ??
        `SELECT DISTINCT ${keyColumn} AS key FROM ${source} WHERE ${keyColumn} BETWEEN ? AND ? ORDER BY 1 LIMIT ?`,
      Math.max(afterKey + 1, lowest),
      highest,
      maxKeys,
    );
    const nextTable = EXPORTED_TABLE_NAMES[EXPORTED_TABLE_NAMES.indexOf(table) + 1];
    const lastKey = keys[maxKeys - 1];
    const next: CopyCursor | undefined =
      lastKey === undefined ? nextTable && { table: nextTable, afterKey: 0 } : { table, afterKey: lastKey };
    return { batches: this.#inSnapshots(this.#rows(table, keys)), next };
  }

  /**
   * Reads the batches in short read transactions, and yields them only when no transaction is open. The caller may take long to
   * write a batch, and an open transaction would make SQLite's write-ahead log grow meanwhile.
   */
  *#inSnapshots(batches: Iterator<RowBatch>): Iterable<RowBatch> {
    for (let isDone = false; !isDone;) {
      const read: RowBatch[] = [];
      isDone = inSnapshot(this.database, () => {
        for (let characters = 0; characters < EXPORTED_CHARACTERS_PER_SNAPSHOT;) {
          const next = batches.next();
          if (next.done === true) return true;
          read.push(next.value);
          characters += next.value.characters;
        }
        return false;
      });
      yield* read;
    }
  }

  *#changedRows(step: FeedStep): Generator<RowBatch> {
    const { changed, fromPosition } = step;
    const instances = changed.processInstances ?? [];
    const remasked = this.#masked && remaskedInstances(this.database, this.#masked, step);
    for (const name of EXPORTED_TABLE_NAMES) {
      const description: TableExport = EXPORTED_TABLES[name];
      const { kind, dependentKeys } = description;
      let further: readonly number[] = [];
      if (dependentKeys !== undefined && instances.length > 0)
        further = this.#keys(dependentKeys, JSON.stringify(instances), fromPosition);
      further = further.concat(this.#maskableKeys(description, remasked?.byChanges));
      const keys = changed[kind] ?? [];
      yield* this.#rows(name, further.length === 0 ? keys : [...new Set([...keys, ...further])]);
      yield* this.#rows(name, this.#maskableKeys(description, remasked?.byDeletions), 'masked');
    }
  }

  #maskableKeys(description: TableExport, instances: readonly number[] = []): readonly number[] {
    if (!('mask' in description) || instances.length === 0) return [];
    const { table, keyColumn, reads } = description;
    const rows = reads?.ofInstances ?? `${table} WHERE instance IN (SELECT value FROM json_each(?))`;
    return this.#keys(`SELECT DISTINCT ${keyColumn} AS key FROM ${rows}`, JSON.stringify(instances));
  }

  *#rows(table: ExportedTable, keys: readonly number[], selection: Selection = 'all'): Generator<RowBatch> {
    const description: TableExport = EXPORTED_TABLES[table];
    const { pageSize = EXPORTED_KEYS_PER_PAGE } = description;
    const isFiltered = table === 'variables' && (this.#included ?? this.#excluded) !== undefined;
    const isMasked = 'mask' in description && this.#masked !== undefined;
    for (let start = 0; start < keys.length; start += pageSize) {
      const page = this.database
        .prepare<{ json: string; isIncomplete: number }>(this.#selects.get(table) ?? '')
        .get(JSON.stringify(keys.slice(start, start + pageSize)));
      if (page === undefined || page.json === '[]') continue;
      const { json, isIncomplete } = page;
      if (isFiltered || isMasked || isIncomplete === 1 || 'finish' in description)
        yield* this.#parsedRows(table, json, selection);
      else yield { kind: 'text', table, json, characters: json.length };
    }
  }

  *#parsedRows(table: ExportedTable, json: string, selection: Selection): Generator<RowBatch> {
    const description: TableExport = EXPORTED_TABLES[table];
    const columns = Object.keys(description.columns);
    const context = this.#newContext();
    const filtered: string[] = [];
    let rows: ExportedRow[] = [];
    let characters = 0;
    // Rows are popped from the list as they are processed, so that a large value can be freed together with its batch.
    const parsed = parseRows(table, json).reverse();
    for (let row = parsed.pop(); row !== undefined; row = parsed.pop()) {
      const { name, variable_key: variableKey } = row;
      if (table === 'variables' && !this.#isIncluded(String(name))) {
        filtered.push(String(variableKey));
        continue;
      }
      description.prepare?.(row, context);
      const unmasked = selection === 'masked' ? JSON.stringify(row) : undefined;
      if (this.#masked !== undefined) description.mask?.(row, context);
      if (unmasked !== undefined && unmasked === JSON.stringify(row)) continue;
      description.finish?.(row);
      rows.push(row);
      for (const column of columns) {
        const value = row[column];
        if (typeof value === 'string') characters += value.length;
      }
      if (characters < EXPORTED_CHARACTERS_PER_SNAPSHOT) continue;
      yield { kind: 'rows', table, rows, characters };
      rows = [];
      characters = 0;
    }
    if (rows.length > 0) yield { kind: 'rows', table, rows, characters };
    if (filtered.length > 0) yield { kind: 'filtered', table, keys: filtered, characters: 0 };
  }

  #isIncluded(name: string): boolean {
    return this.#included?.has(name) !== false && this.#excluded?.has(name) !== true;
  }

  #newContext(): ExportContext {
    const { database } = this;
    const maskedNames = this.#masked;
    const masks = maskedNames && new InstanceMasks(database, maskedNames);
    const maskedValuesOf = (key: ExportedValue) =>
      masks === undefined || typeof key !== 'string' ? NO_VALUES : masks.valuesOf(keyOf(key));
    return { database, maskedNames, maskedValuesOf };
  }

  #keys(select: string, ...parameters: readonly (string | number)[]): readonly number[] {
    const keys = this.database
      .prepare<{ keys: string }>(`SELECT json_group_array(key) AS keys FROM (${select})`)
      .get(...parameters)?.keys;
    return JSON.parse(keys ?? '[]') as number[];
  }
}

function selectOf({
  table,
  keyColumn,
  reads,
  joins = '',
  only = 'true',
  isIncomplete = '0',
  columns,
}: TableExport): string {
  const rows = reads?.withKeys ?? `json_each(?) k CROSS JOIN ${table} r ON r.${keyColumn} = k.value`;
  return `SELECT json_group_array(json_array(${Object.values(columns).join(', ')})) AS json, max(${isIncomplete}) AS isIncomplete
    FROM ${rows} ${joins} WHERE ${only}`;
}

/** Parses the rows of a `RowBatch` of the kind `text`. */
export function parseRows(table: ExportedTable, json: string): ExportedRow[] {
  return rowsOfText<ExportedRow>(EXPORTED_TABLES[table].columns, json);
}
