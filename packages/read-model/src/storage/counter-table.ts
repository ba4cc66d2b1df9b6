/**
 * A table of counters that are kept up to date, so that no rows have to be counted. Changes are added up in memory and written
 * together.
 */
import type { Database, SqlValue, Statement } from './sqlite.js';
import { TupleMap } from './tuple-map.js';

export class CounterTable<Key extends readonly SqlValue[]> {
  readonly #changes = new TupleMap<Key, { readonly key: Key; n: number }>();
  readonly #add: Statement;

  /**
   * Prepares the statement that adds to a counter.
   * @param columns the columns of the primary key; the count is in the column `n`
   */
  constructor(database: Database, name: string, columns: { readonly [Index in keyof Key]: string }) {
    const key = columns.join(', ');
    this.#add = database.prepare(
      `INSERT INTO ${name} (${key}, n) VALUES (${columns.map(() => '?').join(', ')}, ?)
       ON CONFLICT (${key}) DO UPDATE SET n = n + excluded.n`,
    );
  }

  add(change: number, ...key: Key): void {
    const known = this.#changes.get(key);
    if (known === undefined) this.#changes.add(key, { key, n: change });
    else known.n += change;
  }

  write(): void {
    for (const { key, n } of this.#changes.values) if (n !== 0) this.#add.run(...key, n);
  }

  written(): void {
    this.#changes.clear();
  }
}
