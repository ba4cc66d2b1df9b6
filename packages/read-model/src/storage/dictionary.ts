/**
 * Assigns small IDs to texts that many rows share. A new text is written to the database at once, before the buffered row that
 * uses it. A background cleanup removes unused texts (`retention/unused-rows.ts`), and looking a text up protects it from that
 * cleanup.
 */
import type { Database, SqlValue, Statement } from './sqlite.js';
import { TupleMap } from './tuple-map.js';

export class Dictionary<Key extends readonly SqlValue[]> {
  readonly #ids = new TupleMap<Key, number>();
  readonly #keys = new Map<number, Key>();
  readonly #select: Statement<{ id: number; marked: number | null }>;
  readonly #unmark: Statement;
  readonly #insert: Statement;

  /**
   * Prepares the statements of a dictionary table.
   * @param columns the columns of a unique key; the number is in the column `id`
   * @param owner the table whose rows a sweep removes together with the texts, and the column that refers to that table
   */
  constructor(
    database: Database,
    name: string,
    columns: { readonly [Index in keyof Key]: string },
    private readonly maxCached: number,
    owner = { table: name, column: 'id' },
  ) {
    const conditions = columns.map((column) => `${column} = ?`).join(' AND ');
    this.#select = database.prepare(`SELECT id, marked FROM ${name}
      LEFT JOIN sweepMarks ON tableName = '${owner.table}' AND marked = ${owner.column} WHERE ${conditions}`);
    this.#unmark = database.prepare(
      `DELETE FROM sweepMarks WHERE tableName = '${owner.table}' AND marked = ?`,
    );
    this.#insert = database.prepare(
      `INSERT OR IGNORE INTO ${name} (${columns.join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`,
    );
  }

  idOf(...key: Key): number {
    return this.#ids.get(key) ?? this.#keep(key, this.#stored(key) ?? this.#added(key));
  }

  /** Returns the key of an id, or undefined unless `idOf` has returned this id recently. */
  cachedKeyOf(id: number): Key | undefined {
    return this.#keys.get(id);
  }

  clear(): void {
    this.#keys.clear();
    this.#ids.clear();
  }

  #added(key: Key): number {
    this.#insert.run(...key);
    const id = this.#stored(key);
    if (id === undefined) throw new Error(`Expected ${key.join(', ')} to have a number`);
    return id;
  }

  #stored(key: Key): number | undefined {
    const row = this.#select.get(...key);
    if (row === undefined || row.marked === null) return row?.id;
    this.#unmark.run(row.marked);
    // The row was marked for removal, and another thread may have removed it just before the mark was cleared. It is therefore
    // read again.
    return this.#select.get(...key)?.id;
  }

  #keep(key: Key, id: number): number {
    if (this.#ids.values.length >= this.maxCached) this.clear();
    this.#keys.set(id, key);
    this.#ids.add(key, id);
    return id;
  }
}
