/**
 * A table whose rows are changed in memory and written together: a row that is made, changed and ended between two writes
 * costs one insertion.
 *
 * Invariant: rows of a table belong to partitions by their keys, so what is in memory here changes nowhere else.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { MAX_CACHED_ROWS } from '../limits.js';
import { Insertion } from './insertion.js';
import type { Database, SqlValue, Statement } from './sqlite.js';

export type StoredRow<Row> = { [Column in keyof Row]: Row[Column] & SqlValue };

export interface TableDescription<Row> {
  readonly name: string;
  /** Columns that no `change` changes: their indexes are left alone. */
  readonly fixed: readonly (keyof Row & string)[];
  readonly changing: readonly (keyof Row & string)[];
}

export class RowTable<Row extends StoredRow<Row> & { readonly key: number }> {
  readonly #rows = new Map<number, Row>();
  /** Whether the whole row is to be written, or only what changes. */
  readonly #unwritten = new Map<number, 'whole' | 'changes'>();
  readonly #removed = new Set<number>();
  readonly #select: Statement;
  readonly #replace: Insertion;
  readonly #update: Statement;
  readonly #delete: Statement;
  /** Keys of a partition only grow, so there is no need to look for a higher one. */
  #highestKey: number;

  constructor(
    database: Database,
    private readonly description: TableDescription<Row>,
    partitionId: number,
  ) {
    const { name, fixed, changing } = description;
    const columns = ['key', ...fixed, ...changing];
    this.#select = database.prepare(`SELECT ${columns.join(', ')} FROM ${name} WHERE key = ?`);
    // OR REPLACE would have SQLite copy each page that it changes, in case it has to undo the row.
    const replaced = columns.map((column) => `${column} = excluded.${column}`);
    this.#replace = new Insertion(
      database,
      name,
      columns,
      `ON CONFLICT (key) DO UPDATE SET ${replaced.join(', ')}`,
    );
    const assignments = changing.map((column) => `${column} = ?`).join(', ');
    this.#update = database.prepare(
      `UPDATE ${name} SET ${assignments === '' ? 'key = key' : assignments} WHERE key = ?`,
    );
    this.#delete = database.prepare(`DELETE FROM ${name} WHERE key = ?`);
    const highest = database
      .prepare(`SELECT max(key) AS key FROM ${name} WHERE key BETWEEN ? AND ?`)
      .get(makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER));
    this.#highestKey = Number(highest?.['key'] ?? 0);
  }

  get unwritten(): number {
    return this.#unwritten.size + this.#removed.size;
  }

  /** Rows that the next `write` writes whole, in the order in which they were first put. */
  *unwrittenRows(): Iterable<Row> {
    for (const [key, extent] of this.#unwritten) {
      const row = extent === 'whole' ? this.#rows.get(key) : undefined;
      if (row !== undefined) yield row;
    }
  }

  find(key: number): Row | undefined {
    const known = this.#rows.get(key);
    if (known !== undefined || key <= 0 || key > this.#highestKey || this.#removed.has(key)) return known;
    // The columns are those of the description, and their types those that were written.
    const row = this.#select.get(key) as Row | undefined;
    if (row !== undefined) this.#rows.set(key, row);
    return row;
  }

  /** Writes the whole row, new or not. */
  put(row: Row): void {
    this.#highestKey = Math.max(this.#highestKey, row.key);
    this.#removed.delete(row.key);
    this.#rows.set(row.key, row);
    this.#unwritten.set(row.key, 'whole');
  }

  /** Changes columns of a row that `find` or `put` gave. */
  change(row: Row, changes: Partial<Row>): void {
    Object.assign(row, changes);
    if (!this.#unwritten.has(row.key)) this.#unwritten.set(row.key, 'changes');
  }

  remove(key: number): void {
    this.#rows.delete(key);
    this.#unwritten.delete(key);
    this.#removed.add(key);
  }

  /** Writes what has changed, inside a transaction; `written` says that it has been committed. */
  write(): void {
    const { fixed, changing } = this.description;
    for (const key of this.#removed) this.#delete.run(key);
    const whole: SqlValue[][] = [];
    for (const [key, extent] of this.#unwritten) {
      const row = this.#rows.get(key);
      if (row === undefined) continue;
      const changes = changing.map((column) => row[column]);
      if (extent === 'changes') this.#update.run(...changes, key);
      else whole.push([key, ...fixed.map((column) => row[column]), ...changes]);
    }
    this.#replace.run(whole);
  }

  written(): void {
    this.#removed.clear();
    this.#unwritten.clear();
    let surplus = this.#rows.size - MAX_CACHED_ROWS;
    for (const key of this.#rows.keys()) {
      if (surplus <= 0) break;
      this.#rows.delete(key);
      surplus -= 1;
    }
  }

  /** Drops what is in memory about rows that were removed from the table by other means. */
  forget(key: number): void {
    this.#rows.delete(key);
  }
}
