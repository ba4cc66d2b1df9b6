/** Connects to the SQLite of Node.js (ADR 48). */
import { DatabaseSync } from 'node:sqlite';
import { MIN_SQLITE_VERSION } from '../limits.js';
import { withPlainParameters } from './numbered-parameters.js';
import { isPlannerError, withoutMultiIndexOr } from './planner-error.js';

export type SqlValue = null | number | bigint | string | Uint8Array;

/** A row of a table that is known only at run time. */
export type SqlRow = Record<string, SqlValue>;

/** `Row` declares the columns that the statement selects. Nothing checks it against the SQL. */
export interface Statement<Row = unknown> {
  run(...parameters: readonly SqlValue[]): { readonly changes: number | bigint };
  get(...parameters: readonly SqlValue[]): Row | undefined;
  all(...parameters: readonly SqlValue[]): Row[];
  iterate(...parameters: readonly SqlValue[]): Iterable<Row>;
}

/** A connection to SQLite. Integers are returned as numbers, which is exact because all keys and times are below 2^53. */
export interface Database {
  exec(sql: string): void;
  prepare<Row = unknown>(sql: string): Statement<Row>;
  /**
   * Defines an SQL function for this connection. The function takes as many arguments as `call` declares, and an error that it
   * throws ends the query.
   */
  function(name: string, call: (...values: readonly SqlValue[]) => SqlValue): void;
  close(): void;
}

/**
 * Opens a connection.
 * @throws {Error} if SQLite is too old, or if the file cannot be opened or is not a database
 */
export function connect(file: string, readOnly: boolean): Database {
  checkVersion(process.versions.sqlite ?? '0');
  const database = new DatabaseSync(file, { readOnly }) as Database;
  return {
    exec: (sql) => database.exec(sql),
    prepare: (sql) => prepare(database, sql),
    function: (name, call) => database.function(name, call),
    close: () => database.close(),
  };
}

function prepare<Row>(database: Database, sql: string): Statement<Row> {
  const plain = withPlainParameters(sql);
  if (plain === undefined) return compile(database, sql);
  const statement = compile<Row>(database, plain.sql);
  const spread = (given: readonly SqlValue[]) => plain.argumentIndexes.map((index) => given[index] ?? null);
  return {
    run: (...given) => statement.run(...spread(given)),
    get: (...given) => statement.get(...spread(given)),
    all: (...given) => statement.all(...spread(given)),
    iterate: (...given) => statement.iterate(...spread(given)),
  };
}

function compile<Row>(database: Database, sql: string): Statement<Row> {
  try {
    return database.prepare(sql);
  } catch (error) {
    if (!isPlannerError(error)) throw error;
    return database.prepare(withoutMultiIndexOr(sql));
  }
}

/** A distribution may build Node.js with an older SQLite than the official build has. */
function checkVersion(version: string): void {
  // Versions are compared as padded strings, because a numeric collation would load ICU's tables and delay the start.
  const sortable = (text: string): string => text.replace(/\d+/g, (part) => part.padStart(4, '0'));
  if (sortable(version) < sortable(MIN_SQLITE_VERSION))
    throw new Error(
      `Grevy needs SQLite ${MIN_SQLITE_VERSION} or newer, and this Node.js has ${version}. Install Node.js from https://nodejs.org.`,
    );
}
