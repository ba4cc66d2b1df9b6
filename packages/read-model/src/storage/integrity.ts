/**
 * Finds damage that SQLite would read without an error. Pages have no checksums, but an index is a second copy of its columns.
 *
 * SQLite's own check is one transaction, during which the write-ahead log cannot be reset. That would fill the disk of a large
 * history, so the scrub compares rows and indexes in short steps instead (ADR 267).
 */
import { MAX_CHECKED_FILE_BYTES, SCRUBBED_ROWS_PER_STEP } from '../limits.js';
import { findDifferingIndex } from './index-digests.js';
import { pragma } from './pragma.js';
import { primaryKeyOf } from './primary-key.js';
import type { Database, SqlRow, SqlValue } from './sqlite.js';
import { columnsOf } from './table-columns.js';
import { indexesOf } from './table-indexes.js';

/** The scrub has read the tables up to this one, in the order of their names. */
export interface ScrubCursor {
  readonly table: string;
  /** The primary key of the last row that was read; undefined once the table is finished. */
  readonly after?: readonly SqlValue[];
}

/** SQLite reports each entry that another version has rounded differently as imprecise, and would stop after 100 of them. */
const ALL_FINDINGS = 2 ** 30;

/** @throws {Error} for which `isDamage` holds */
export function checkIfSmall(database: Database): void {
  if (isSmall(database)) checkIntegrity(database);
}

/** For a file of any size that nobody writes. @throws {Error} for which `isDamage` holds */
export function checkWholeFile(database: Database): void {
  if (isSmall(database)) return checkIntegrity(database);
  runCheck(database, 'quick_check');
  const index = findDifferingIndex(database);
  if (index !== undefined) throw damage(`the index ${index} does not match its table`);
}

/** Looks each row up in each index, so the file has to fit into memory. @throws {Error} for which `isDamage` holds */
export function checkIntegrity(database: Database): void {
  runCheck(database, 'integrity_check');
}

function isSmall(database: Database): boolean {
  return pragma(database, 'page_count') * pragma(database, 'page_size') <= MAX_CHECKED_FILE_BYTES;
}

function runCheck(database: Database, check: 'integrity_check' | 'quick_check'): void {
  const found = database
    .prepare<Record<string, string>>(`PRAGMA ${check}(${ALL_FINDINGS})`)
    .all()
    .flatMap((row) => Object.values(row))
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
  const row = database.prepare<SqlRow & Record<'isFound' | 'stepRows', number>>(sql).get(...(after ?? []));
  if (row === undefined) return { table };
  const { isFound, stepRows } = row;
  const next = key.map((column) => row[column] ?? null);
  if (isFound !== 1) throw damage(`row ${next.join()} of ${table} does not match its indexes`);
  if (stepRows < SCRUBBED_ROWS_PER_STEP) return { table };
  if (next.join() === after?.join())
    throw new Error(`The scrub does not get past row ${next.join()} of ${table}.`);
  return { table, after: next };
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
    SELECT * FROM step, (SELECT count(*) AS stepRows FROM step)
    ORDER BY isFound, ${key.map((column) => `${column} DESC`).join()} LIMIT 1`;
  if (isContinued) continuations.set(database, { table, key, sql });
  return { table, key, sql };
}

export function scrubQuery(database: Database, table: string, isContinued: boolean): string {
  const key = primaryKeyOf(database, table);
  const isSameRow = key.map((column) => `${column} = scrubbed.${column}`).join(' AND ');
  const ofRow = `FROM ${table} NOT INDEXED WHERE ${isSameRow}`;
  const lookUps = indexesOf(database, table)
    .filter(({ isPrimaryKey }) => !isPrimaryKey)
    .map(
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

/** The words are SQLite's, so that the damage is handled like any that SQLite finds. */
export function damage(finding: string): Error {
  return new Error(`database disk image is malformed: ${finding}`);
}
