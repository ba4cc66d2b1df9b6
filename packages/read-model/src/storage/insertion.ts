/** Inserts rows, some with each statement: one for each row would take twice the time. */
import type { Database, SqlValue, Statement } from './sqlite.js';

const ROWS_PER_STATEMENT = 16;

export class Insertion {
  readonly #one: Statement;
  readonly #some: Statement;

  /** @param onConflict what becomes of a row that is there already */
  constructor(
    database: Database,
    table: string,
    private readonly columns: readonly string[],
    onConflict: string,
  ) {
    const row = `(${columns.map(() => '?').join(', ')})`;
    const prepare = (rows: string) =>
      database.prepare(`INSERT INTO ${table} (${columns.join(', ')}) VALUES ${rows} ${onConflict}`);
    this.#one = prepare(row);
    this.#some = prepare(Array(ROWS_PER_STATEMENT).fill(row).join(', '));
  }

  /** @param rows the columns of each, in their order */
  run(rows: Iterable<readonly SqlValue[]>): void {
    const { length } = this.columns;
    let values: SqlValue[] = [];
    for (const row of rows) {
      values.push(...row);
      if (values.length < ROWS_PER_STATEMENT * length) continue;
      this.#some.run(...values);
      values = [];
    }
    for (let start = 0; start < values.length; start += length) {
      this.#one.run(...values.slice(start, start + length));
    }
  }
}
