/**
 * Connects to SQLite, through the module of Node.js if that is recent enough and otherwise through a package with the same
 * interface (ADR 48). No other file knows which of the two is used.
 */
import { createRequire } from 'node:module';
import { MIN_SQLITE_VERSION } from '../limits.js';
import { releaseClosedFiles } from './file-release.js';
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

interface SqliteModule {
  readonly DatabaseSync: new (file: string, options: { readonly readOnly: boolean }) => Database;
}

const requireModule = createRequire(import.meta.url);
const builtIn = loadBuiltIn();
const { DatabaseSync } = builtIn ?? (requireModule('@photostructure/sqlite') as SqliteModule);

/**
 * Opens a connection.
 * @throws {Error} of SQLite when the file cannot be opened or is not a database
 */
export function connect(file: string, readOnly: boolean): Database {
  const database = new DatabaseSync(file, { readOnly });
  const connection: Database = {
    exec: (sql) => database.exec(sql),
    prepare: (sql) => prepare(database, sql),
    function: (name, call) => database.function(name, call),
    close: () => database.close(),
  };
  return builtIn === undefined && process.platform === 'win32' ? releasingFile(connection) : connection;
}

/**
 * Wraps a connection so that callers get handles in place of native statements. A statement that a caller keeps then cannot hold
 * the file open after `close`.
 */
function releasingFile(database: Database): Database {
  let statements = new WeakMap<Statement, Statement>();
  return {
    ...database,
    prepare<Row>(sql: string) {
      const native = (): Statement<Row> => {
        const statement = statements.get(handle);
        if (statement === undefined) throw new Error('Database connection is closed');
        return statement as Statement<Row>;
      };
      const handle: Statement<Row> = {
        run: (...given) => native().run(...given),
        get: (...given) => native().get(...given),
        all: (...given) => native().all(...given),
        iterate: (...given) => native().iterate(...given),
      };
      statements.set(handle, database.prepare(sql));
      return handle;
    },
    close() {
      database.close();
      statements = new WeakMap();
      releaseClosedFiles();
    },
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

/** Node.js warns that its SQLite module is experimental. That warning is of no use to the operator of a server. */
function loadBuiltIn(): SqliteModule | undefined {
  // Versions are compared as padded strings, because a numeric collation would load ICU's tables and delay the start.
  const sortable = (version: string): string => version.replace(/\d+/g, (part) => part.padStart(4, '0'));
  if (sortable(process.versions.sqlite ?? '0') < sortable(MIN_SQLITE_VERSION)) return undefined;
  const { emitWarning } = process;
  process.emitWarning = () => undefined;
  try {
    return requireModule('node:sqlite') as SqliteModule;
  } catch {
    return undefined;
  } finally {
    process.emitWarning = emitWarning;
  }
}
