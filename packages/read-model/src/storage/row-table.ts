/**
 * A table whose rows are changed in memory and written together: a row that is made, changed and ended between two writes
 * costs one insertion.
 *
 * Invariant: rows of a table belong to partitions by their keys, so what is in memory here changes nowhere else.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { Insertion } from './insertion.js';
import type { Database, SqlValue, Statement } from './sqlite.js';

export type StoredRow<Row> = { [Column in keyof Row]: Row[Column] & SqlValue };

export interface TableDescription<Row> {
  readonly name: string;
  /** Columns that no `change` changes: their indexes are left alone. */
  readonly fixed: readonly (keyof Row & string)[];
  readonly changing: readonly (keyof Row & string)[];
}

interface KeptRow<Row> {
  row: Row;
  /** Whether the whole row is to be written, or only what changes. */
  unwritten: 'whole' | 'changes' | 'nothing';
}

export class RowTable<Row extends StoredRow<Row> & { readonly key: number }> {
  /** By the distance of their keys from the first one: a `Map` finds small integers several times faster. */
  readonly #kept = new Map<number, KeptRow<Row>>();
  readonly #firstKey: number;
  readonly #unwritten: KeptRow<Row>[] = [];
  readonly #removed = new Set<number>();
  readonly #columns: readonly (keyof Row & string)[];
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
    const columns = ['key' as const, ...fixed, ...changing];
    this.#columns = columns;
    this.#firstKey = makeKey(partitionId, 0);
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
      .get(this.#firstKey, makeKey(partitionId, MAX_KEY_COUNTER));
    this.#highestKey = Number(highest?.['key'] ?? 0);
  }

  get unwritten(): number {
    return this.#unwritten.length + this.#removed.size;
  }

  /** Rows that the next `write` writes whole, in the order in which they were first put or changed. */
  *unwrittenRows(): Iterable<Row> {
    for (const { row, unwritten } of this.#unwritten) if (unwritten === 'whole') yield row;
  }

  find(key: number): Row | undefined {
    if (key <= 0 || key > this.#highestKey) return undefined;
    const known = this.#kept.get(key - this.#firstKey);
    if (known !== undefined || this.#removed.has(key)) return known?.row;
    // The columns are those of the description, and their types those that were written.
    const row = this.#select.get(key) as Row | undefined;
    return row && this.#keep(row).row;
  }

  /** Writes the whole row, new or not. */
  put(row: Row): void {
    this.#highestKey = Math.max(this.#highestKey, row.key);
    if (this.#removed.size > 0) this.#removed.delete(row.key);
    const kept = this.#kept.get(row.key - this.#firstKey) ?? this.#keep(row);
    if (kept.unwritten === 'nothing') this.#unwritten.push(kept);
    kept.row = row;
    kept.unwritten = 'whole';
  }

  /** Changes columns of a row that `find` or `put` gave. */
  change(row: Row, changes: Partial<Row>): void {
    Object.assign(row, changes);
    const kept = this.#kept.get(row.key - this.#firstKey);
    if (kept?.unwritten !== 'nothing') return;
    kept.unwritten = 'changes';
    this.#unwritten.push(kept);
  }

  remove(key: number): void {
    this.forget(key);
    this.#removed.add(key);
  }

  /** Writes what has changed, inside a transaction; `written` says that it has been committed. */
  write(): void {
    const { changing } = this.description;
    for (const key of this.#removed) this.#delete.run(key);
    const whole: SqlValue[][] = [];
    for (const { row, unwritten } of this.#unwritten) {
      if (unwritten === 'whole') whole.push(this.#columns.map((column) => row[column]));
      if (unwritten === 'changes') this.#update.run(...changing.map((column) => row[column]), row.key);
    }
    this.#replace.run(whole);
  }

  /** @param cachedRows how many stay in memory */
  written(cachedRows: number): void {
    this.#removed.clear();
    for (const kept of this.#unwritten.splice(0)) kept.unwritten = 'nothing';
    let surplus = this.#kept.size - cachedRows;
    for (const place of this.#kept.keys()) {
      if (surplus <= 0) break;
      this.#kept.delete(place);
      surplus -= 1;
    }
  }

  /** Drops what is in memory about rows that were removed from the table by other means. */
  forget(key: number): void {
    const kept = this.#kept.get(key - this.#firstKey);
    if (kept === undefined) return;
    kept.unwritten = 'nothing';
    this.#kept.delete(key - this.#firstKey);
  }

  #keep(row: Row): KeptRow<Row> {
    const kept: KeptRow<Row> = { row, unwritten: 'nothing' };
    this.#kept.set(row.key - this.#firstKey, kept);
    return kept;
  }
}
