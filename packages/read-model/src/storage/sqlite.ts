/**
 * SQLite: the one that is built into Node.js where there is one, else the same interface from a package (ADR 48).
 * The only file that knows which.
 */
import { createRequire } from 'node:module';
import { withPlainParameters } from './numbered-parameters.js';

export type SqlValue = null | number | bigint | string | Uint8Array;

/** A row of a table that is known only at run time. */
export type SqlRow = Record<string, SqlValue>;

/** `Row` declares the columns that the statement selects. Nothing checks it against the SQL. */
export interface Statement<Row = unknown> {
  run(...parameters: readonly SqlValue[]): { readonly changes: number | bigint };
  get(...parameters: readonly SqlValue[]): Row | undefined;
  all(...parameters: readonly SqlValue[]): Row[];
}

/** All keys and times are below 2^53, so integers come back as exact numbers. */
export interface Database {
  exec(sql: string): void;
  prepare<Row = unknown>(sql: string): Statement<Row>;
  /** A function for queries of this connection; it takes as many arguments as `call` names, and what it throws ends the query. */
  function(name: string, call: (...values: readonly SqlValue[]) => SqlValue): void;
  close(): void;
}

interface SqliteModule {
  readonly DatabaseSync: new (file: string, options: { readonly readOnly: boolean }) => Database;
}

const { DatabaseSync } = load();

/** @throws {Error} of SQLite when the file cannot be opened or is no database */
export function connect(file: string, readOnly: boolean): Database {
  const database = new DatabaseSync(file, { readOnly });
  return {
    exec: (sql) => database.exec(sql),
    prepare: (sql) => prepare(database, sql),
    function: (name, call) => database.function(name, call),
    close: () => database.close(),
  };
}

function prepare<Row>(database: Database, sql: string): Statement<Row> {
  const plain = withPlainParameters(sql);
  if (plain === undefined) return database.prepare(sql);
  const statement = database.prepare<Row>(plain.sql);
  const spread = (given: readonly SqlValue[]) => plain.argumentIndexes.map((index) => given[index] ?? null);
  return {
    run: (...given) => statement.run(...spread(given)),
    get: (...given) => statement.get(...spread(given)),
    all: (...given) => statement.all(...spread(given)),
  };
}

/** Node.js warns that its module is experimental; that tells the people who run a server nothing. */
function load(): SqliteModule {
  const requireModule = createRequire(import.meta.url);
  const { emitWarning } = process;
  process.emitWarning = () => undefined;
  try {
    return requireModule('node:sqlite') as SqliteModule;
  } catch {
    return requireModule('@photostructure/sqlite') as SqliteModule;
  } finally {
    process.emitWarning = emitWarning;
  }
}
