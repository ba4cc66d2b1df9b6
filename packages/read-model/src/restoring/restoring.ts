/**
 * Defines how an entity's rows in the read model are restored after log records were missed. They are first rebuilt from the
 * engine's state, and later completed from an older database file, if there is one (ADR 49).
 */
import type { Database } from '../storage/sqlite.js';
import type { Restoration } from './restoration.js';

export interface Restoring<Rows> {
  /** Makes the rows agree with the engine's state. A string says why the entity needs no such step. */
  readonly fromState: ((restoration: Restoration) => void | Promise<void>) | string;
  /**
   * Whether the entity is a deployed resource. Its rows are then restored from the engine's state before the remaining log
   * records are projected, because those records refer to them.
   */
  readonly isDeployed?: true;
  readonly olderRows: MergeRules<Rows>;
  /**
   * Handles the rows that are still open in the older database file, but missing from the current one, by ending or removing
   * them. The current file is attached as `newer`.
   */
  readonly trimOlderFile?: (older: Database, nowMs: number) => void;
  /**
   * After a gap in the history, the current database file has rows whose end was only guessed. This function removes such a row
   * if the older database file (attached as `older`) knows how the row really ended.
   */
  readonly removeGuesses?: (database: Database) => void;
  /**
   * Fills in missing values in the current database file, after the rows that it lacked were copied from the older file. The
   * older file is still attached.
   */
  readonly completeRows?: (database: Database, nowMs: number) => void;
}

/**
 * For each of an entity's tables, the rule by which rows are copied from an older database file. The tables are merged in the
 * order in which they are listed.
 */
export type MergeRules<Rows> = { readonly [Table in keyof Rows]: MergeRule<keyof Rows[Table] & string> };

/**
 * When an older database file of the read model is merged into the current one, this defines which rows of a table are copied.
 */
export type MergeRule<Column extends string = string> =
  | HistoryTable<Column>
  | NumberedTable<Column>
  /**
   * A table of totals that outlive the rows which they count, and so cannot be recomputed. Each total in the current database
   * file is raised to at least the value that the query `lowerBounds` returns for it.
   */
  | { readonly kind: 'sums'; readonly lowerBounds?: string }
  /**
   * A table of counters that can be recomputed. After the merge, its contents are replaced with the result of the query `rows`.
   */
  | { readonly kind: 'counters'; readonly rows: string }
  /**
   * The table describes only the engine's current state. Nothing is copied from the older database file, because the current one
   * already has that state.
   */
  | { readonly kind: 'present' };

/** The merge rule for a table of historical rows: the current database file copies the rows that it lacks from the older file. */
interface HistoryTable<Column extends string> {
  readonly kind: 'history';
  /** An SQL condition that limits the rows which are copied from the older database file. It refers to such a row as `o`. */
  readonly only?: string;
  /**
   * Whether a row that is copied from the older database file gets a new `key` in the current file. Nothing may then refer to
   * that key, and the table needs another unique key by which duplicates are recognized.
   */
  readonly hasOwnKey?: true;
  /**
   * For each column that holds an id from another table, the name of that table, so that the id can be translated between files.
   * The columns `process`, `element` and `actor` need no entry.
   */
  readonly references?: Readonly<Partial<Record<Column, string>>>;
}

/**
 * A table whose rows have different IDs in each database file. When files are merged, the references to these rows are
 * translated.
 */
export interface NumberedTable<Column extends string = string> {
  readonly kind: 'numbered';
  readonly id: Column;
  /** The columns by which the same row is recognized in the older and in the current database file. */
  readonly uniqueKey: readonly Column[];
}

export const HISTORY = { kind: 'history' } as const;
export const PRESENT = { kind: 'present' } as const;

/** The explanation that an entity gives in `fromState` if its rows cannot be restored from the engine's state. */
export const ONLY_HISTORY = "The engine's state has no trace of these rows.";
