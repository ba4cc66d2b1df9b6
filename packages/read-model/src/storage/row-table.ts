/**
 * A table whose rows are changed in memory and written together. A row that is created, changed and ended between two writes
 * costs one insertion.
 *
 * Invariant: a row belongs to one partition by its key, so no other writer changes the rows that are in memory here.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { Insertion } from './insertion.js';
import type { Database, SqlValue, Statement } from './sqlite.js';

export type StoredRow<Row> = { [Column in keyof Row]: Row[Column] & SqlValue };

export interface TableDescription<Row> {
  readonly name: string;
  /** The columns that `change` never changes. Updates omit them, so that their indexes are not rewritten. */
  readonly fixed: readonly (keyof Row & string)[];
  readonly changing: readonly (keyof Row & string)[];
  /** Whether later records are unlikely to need the row, so that it leaves the memory once it is written. */
  readonly isFinished?: (row: Row) => boolean;
}

interface UnwrittenRow<Row> {
  readonly row: Row;
  /** Whether the whole row is to be written, or only the columns that change. */
  readonly isWhole: boolean;
}

export class RowTable<Row extends StoredRow<Row> & { readonly key: number }> {
  /**
   * The cached rows, by the offset of their key from the partition's first key. The offset is used because a `Map` looks up small
   * integers several times faster than full keys.
   */
  readonly #cached = new Map<number, Row>();
  /**
   * The changed rows, by the offset of their key from the partition's first key. Each transaction gets a new map, so that the
   * garbage collector can free the old one early, together with its finished rows.
   */
  #unwritten = new Map<number, UnwrittenRow<Row>>();
  readonly #firstKey: number;
  readonly #removed = new Set<number>();
  readonly #select: Statement<Row>;
  readonly #insert: Insertion<Row>;
  readonly #replace: Insertion<Row>;
  readonly #update: Statement;
  readonly #delete: Statement;
  /** The highest key so far. The keys of a partition only grow, so `find` need not query the file for a higher key. */
  #highestKey: number;

  constructor(
    database: Database,
    private readonly description: TableDescription<Row>,
    partitionId: number,
  ) {
    const { name, fixed, changing } = description;
    const columns = ['key' as const, ...fixed, ...changing];
    this.#firstKey = makeKey(partitionId, 0);
    this.#select = database.prepare(`SELECT ${columns.join(', ')} FROM ${name} WHERE key = ?`);
    this.#insert = new Insertion<Row>(database, { table: name, columns });
    const replaced = columns.map((column) => `${column} = excluded.${column}`);
    const onConflict = `ON CONFLICT (key) DO UPDATE SET ${replaced.join(', ')}`;
    this.#replace = new Insertion<Row>(database, { table: name, columns, onConflict });
    const assignments = changing.map((column) => `${column} = ?`).join(', ');
    this.#update = database.prepare(
      `UPDATE ${name} SET ${assignments === '' ? 'key = key' : assignments} WHERE key = ?`,
    );
    this.#delete = database.prepare(`DELETE FROM ${name} WHERE key IN (SELECT value FROM json_each(?))`);
    const highest = database
      .prepare<{ key: number | null }>(`SELECT max(key) AS key FROM ${name} WHERE key BETWEEN ? AND ?`)
      .get(this.#firstKey, makeKey(partitionId, MAX_KEY_COUNTER));
    this.#highestKey = highest?.key ?? 0;
  }

  get unwritten(): number {
    return this.#unwritten.size + this.#removed.size;
  }

  /** Rows that the next `write` writes whole, in the order in which they were first put or changed. */
  *unwrittenRows(): Iterable<Row> {
    for (const { row, isWhole } of this.#unwritten.values()) if (isWhole) yield row;
  }

  /** The rows that the next `write` adds or changes. */
  changedRows(): Row[] {
    return Array.from(this.#unwritten.values(), ({ row }) => row);
  }

  /** The keys of the rows that the next `write` adds or changes. */
  unwrittenKeys(): number[] {
    return Array.from(this.#unwritten.keys(), (place) => this.#firstKey + place);
  }

  find(key: number): Row | undefined {
    if (key <= 0 || key > this.#highestKey) return undefined;
    const place = key - this.#firstKey;
    const known = this.#unwritten.get(place)?.row ?? this.#cached.get(place);
    if (known !== undefined || this.#removed.has(key)) return known;
    const row = this.#select.get(key);
    if (row !== undefined) this.#cached.set(place, row);
    return row;
  }

  isCached(key: number): boolean {
    return this.#cached.has(key - this.#firstKey);
  }

  /** Writes the whole row, new or not. */
  put(row: Row): void {
    this.#highestKey = Math.max(this.#highestKey, row.key);
    if (this.#removed.size > 0) this.#removed.delete(row.key);
    this.#unwritten.set(row.key - this.#firstKey, { row, isWhole: true });
  }

  /** Changes columns of a row that was returned by `find` or passed to `put`. */
  change(row: Row, changes: Partial<Row>): void {
    this.changed(Object.assign(row, changes));
  }

  /** Marks a row as changed after the caller has assigned its columns directly. This is several times faster than `change`. */
  changed(row: Row): void {
    const place = row.key - this.#firstKey;
    if (this.#unwritten.has(place) || !this.#cached.has(place)) return;
    this.#unwritten.set(place, { row, isWhole: false });
  }

  remove(key: number): void {
    this.forget(key);
    this.#removed.add(key);
  }

  /** Writes the changed rows. Must run inside a transaction, after whose commit the caller calls `written`. */
  write(): void {
    const { changing } = this.description;
    if (this.#removed.size > 0) this.#delete.run(JSON.stringify([...this.#removed]));
    const wholeRows: Row[] = [];
    for (const { row, isWhole } of this.#unwritten.values()) {
      if (isWhole) wholeRows.push(row);
      else this.#update.run(...changing.map((column) => row[column]), row.key);
    }
    // Nearly all rows are new, so they are first written with an INSERT that skips existing rows, and the existing ones are
    // replaced afterwards. Such an INSERT is faster because it cannot fail, so SQLite need not save the changed pages for a
    // rollback.
    this.#insert.run(wholeRows, (rows) => this.#replace.run(rows));
  }

  /**
   * Moves the written rows into the cache after a commit.
   * @param cachedRows how many rows stay in memory
   */
  written(cachedRows: number): void {
    if (this.#removed.size > 0) this.#removed.clear();
    if (this.#unwritten.size > 0) this.#cacheWrittenRows();
    for (const place of this.#cached.keys()) {
      if (this.#cached.size <= cachedRows) break;
      this.#cached.delete(place);
    }
  }

  /** Drops a row from memory that was removed from the table by other means. */
  forget(key: number): void {
    this.#unwritten.delete(key - this.#firstKey);
    this.#cached.delete(key - this.#firstKey);
  }

  #cacheWrittenRows(): void {
    const { isFinished } = this.description;
    this.#unwritten.forEach(({ row }, place) => {
      if (isFinished?.(row) === true) this.#cached.delete(place);
      else this.#cached.set(place, row);
    });
    this.#unwritten = new Map();
  }
}
