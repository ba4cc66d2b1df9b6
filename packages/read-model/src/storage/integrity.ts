/**
 * Finds damage that SQLite would read without an error. Pages have no checksums, but an index is a second copy of its columns.
 *
 * SQLite's own check is one transaction, during which the write-ahead log cannot be reset. That would fill the disk of a large
 * history, so the scrub compares rows and indexes in short steps instead (ADR 267).
 */
import { MAX_CHECKED_FILE_BYTES, SCRUBBED_ROWS_PER_STEP } from '../limits.js';
import { pragma } from './pragma.js';
import { primaryKeyOf } from './primary-key.js';
import type { Database, SqlRow, SqlValue } from './sqlite.js';
import { columnsOf } from './table-columns.js';

/** The scrub has read the tables up to this one, in the order of their names. */
export interface ScrubCursor {
  readonly table: string;
  /** The primary key of the last row that was read; undefined once the table is finished. */
  readonly after?: readonly SqlValue[];
  /** The length of the values that the last step has read, as an estimate of its share of the file. */
  readonly stepBytes?: number;
}

/** Versions of SQLite round differently when they convert text to a number, so entries of this index may differ from their rows. */
const INEXACT_INDEX = 'numericVariables';
/** SQLite reports each such entry as imprecise, and would stop after 100 of them. */
const ALL_FINDINGS = 2 ** 30;

/** @throws {Error} for which `isDamage` holds */
export function checkIfSmall(database: Database): void {
  if (pragma(database, 'page_count') * pragma(database, 'page_size') <= MAX_CHECKED_FILE_BYTES)
    checkIntegrity(database);
}

/** For a file that nobody writes. @throws {Error} for which `isDamage` holds */
export function checkIntegrity(database: Database): void {
  const found = database
    .prepare<{ integrity_check: string }>(`PRAGMA integrity_check(${ALL_FINDINGS})`)
    .all()
    .map((row) => row.integrity_check)
    .find((finding) => finding !== 'ok' && !finding.includes('imprecise floating-point'));
  if (found !== undefined) throw damage(found);
}

/**
 * Reads the next rows whole, and looks each up by its key and in every index.
 * @returns undefined after the last table
 * @throws {Error} for which `isDamage` holds
 */
export function scrubStep(database: Database, { table: last, after }: ScrubCursor): ScrubCursor | undefined {
  const table = after === undefined ? tableAfter(database, last) : last;
  if (table === undefined) return undefined;
  const { key, sql } = stepQueryOf(database, table, after !== undefined);
  const row = database
    .prepare<SqlRow & Record<'isFound' | 'stepRows' | 'stepBytes', number>>(sql)
    .get(...(after ?? []));
  if (row === undefined) return { table };
  const { isFound, stepRows, stepBytes } = row;
  const next = key.map((column) => row[column] ?? null);
  if (isFound !== 1) throw damage(`row ${next.join()} of ${table} does not match its indexes`);
  if (stepRows < SCRUBBED_ROWS_PER_STEP) return { table, stepBytes };
  if (next.join() === after?.join())
    throw new Error(`The scrub does not get past row ${next.join()} of ${table}.`);
  return { table, after: next, stepBytes };
}

interface StepQuery {
  readonly table: string;
  readonly key: readonly string[];
  readonly sql: string;
}

/** The query that continues the current table. Building it takes as long as a step. */
const continuations = new WeakMap<Database, StepQuery>();

/** Selects a damaged row or else the last one, because passing all rows to JavaScript costs more than checking them. */
function stepQueryOf(database: Database, table: string, isContinued: boolean): StepQuery {
  const known = continuations.get(database);
  if (isContinued && known?.table === table) return known;
  const key = primaryKeyOf(database, table);
  const sql = `WITH step AS MATERIALIZED (${scrubQuery(database, table, isContinued)})
    SELECT * FROM step, (SELECT count(*) AS stepRows, sum(rowBytes) AS stepBytes FROM step)
    ORDER BY isFound, ${key.map((column) => `${column} DESC`).join()} LIMIT 1`;
  if (isContinued) continuations.set(database, { table, key, sql });
  return { table, key, sql };
}

export function scrubQuery(database: Database, table: string, isContinued: boolean): string {
  const key = primaryKeyOf(database, table);
  const isSameRow = key.map((column) => `${column} = scrubbed.${column}`).join(' AND ');
  const ofRow = `FROM ${table} NOT INDEXED WHERE ${isSameRow}`;
  const lookUps = indexesOf(database, table).map(
    ({ name, terms, condition }) => `CASE WHEN ${condition} THEN EXISTS (
      SELECT 1 FROM ${table} INDEXED BY ${name} WHERE (${condition}) AND ${isSameRow} AND (${terms}) IS (SELECT ${terms} ${ofRow})
    ) ELSE 1 END`,
  );
  // The cast makes SQLite follow the overflow pages of a long value.
  const lengths = columnsOf(database, table).map((column) => `ifnull(length(CAST("${column}" AS BLOB)), 0)`);
  return `SELECT ${key.join()}, ${lengths.join(' + ')} AS rowBytes,
      ${[`EXISTS (SELECT 1 FROM ${table} WHERE ${isSameRow})`, ...lookUps].join(' AND ')} AS isFound
    FROM ${table} AS scrubbed ${isContinued ? `WHERE (${key.join()}) > (${key.map(() => '?').join()})` : ''}
    ORDER BY ${key.join()} LIMIT ${SCRUBBED_ROWS_PER_STEP}`;
}

function tableAfter(database: Database, table: string): string | undefined {
  return database
    .prepare<{ name: string }>(
      "SELECT name FROM sqlite_master WHERE type = 'table' AND name > ? ORDER BY name",
    )
    .get(table)?.name;
}

/** Only its SQL has the expressions and the condition of an index. The index of a UNIQUE constraint has no SQL. */
function indexesOf(database: Database, table: string) {
  return database
    .prepare<{ name: string; sql: string | null; columns: string }>(
      `SELECT name, sql, (SELECT group_concat(name) FROM pragma_index_info(list.name)) AS columns
       FROM pragma_index_list(?) AS list JOIN sqlite_master USING (name) WHERE origin <> 'pk' AND name <> ?`,
    )
    .all(table, INEXACT_INDEX)
    .map(({ name, sql, columns }) => {
      const [definition = '', condition = '1'] = (sql ?? `(${columns})`).split(/\sWHERE\s/);
      const terms = definition.slice(definition.indexOf('(') + 1, definition.lastIndexOf(')'));
      return { name, terms: terms.replaceAll(' DESC', ''), condition };
    });
}

/** The words are SQLite's, so that the damage is handled like any that SQLite finds. */
export function damage(finding: string): Error {
  return new Error(`database disk image is malformed: ${finding}`);
}
