/** Inserts rows, some with each statement: one for each row would take twice the time. */
import type { Database, SqlValue, Statement } from './sqlite.js';

/** The largest that fits is used first. */
const ROWS_PER_STATEMENT = [64, 8, 1];

export class Insertion {
  /** By their number of rows. Most tables never need the long ones. */
  readonly #statements = new Map<number, Statement>();

  /** @param onConflict what becomes of a row that is there already */
  constructor(
    private readonly database: Database,
    private readonly table: string,
    private readonly columns: readonly string[],
    private readonly onConflict: string,
  ) {}

  /** @param values the columns of the first row in their order, then those of the second, and so on */
  run(values: readonly SqlValue[]): void {
    let start = 0;
    for (const rows of ROWS_PER_STATEMENT) {
      const length = rows * this.columns.length;
      for (; start + length <= values.length; start += length) {
        this.#statementFor(rows).run(...values.slice(start, start + length));
      }
    }
  }

  #statementFor(rows: number): Statement {
    let statement = this.#statements.get(rows);
    if (statement === undefined) {
      const { table, columns, onConflict } = this;
      const tuples = Array(rows).fill(`(${columns.map(() => '?').join(', ')})`);
      statement = this.database.prepare(
        `INSERT INTO ${table} (${columns.join(', ')}) VALUES ${tuples.join(', ')} ${onConflict}`,
      );
      this.#statements.set(rows, statement);
    }
    return statement;
  }
}
