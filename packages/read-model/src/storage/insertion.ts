/**
 * Inserts many rows with each statement. Passing a value to SQLite costs about as much as storing it, so a column that is the
 * same in all rows, as most optional ones are, is passed once for each statement.
 */
import { columnComparer, columnReader, type ColumnMask, type ReadColumns } from './column-access.js';
import type { Database, SqlValue, Statement } from './sqlite.js';

const MANY_ROWS = 32;
const FEW_ROWS = 4;

export interface InsertionTarget<Row> {
  readonly table: string;
  readonly columns: readonly (keyof Row & string)[];
  /** The conflict clause for a row that already exists. By default, such a row is skipped. */
  readonly onConflict?: string;
}

/** A prepared statement that inserts a fixed number of rows, with the functions that read its parameters. */
interface Plan<Row> {
  readonly statement: Statement;
  readonly readShared: ReadColumns<Row>;
  readonly readVarying: ReadColumns<Row>;
}

export class Insertion<Row> {
  /**
   * The prepared INSERT statements, keyed by the number of rows that they insert. They are prepared on demand, because most
   * tables never need the large ones.
   */
  readonly #plans = new Map<number, Plan<Row>>();
  #differences: ((one: Row, other: Row) => ColumnMask) | undefined;
  /**
   * The columns whose values have differed between the rows of one INSERT statement. They need a parameter per row, while every
   * other column needs only one parameter per statement. The statements are prepared again whenever a column joins this set.
   */
  #varying: ColumnMask = 1;

  constructor(
    private readonly database: Database,
    private readonly target: InsertionTarget<Row>,
  ) {}

  /**
   * Inserts the rows.
   * @param onLeftOut called with the rows of each statement that has skipped some of them
   */
  run(rows: readonly Row[], onLeftOut?: (rows: readonly Row[]) => void): void {
    let start = 0;
    for (const count of [MANY_ROWS, FEW_ROWS, 1]) {
      for (; start + count <= rows.length; start += count) {
        const some = rows.slice(start, start + count);
        if (this.#insert(some) < count) onLeftOut?.(some);
      }
    }
  }

  /** Inserts the rows with one statement, and returns how many were written. */
  #insert(rows: readonly Row[]): number {
    const [first] = rows;
    if (first === undefined) return 0;
    if (rows.length === MANY_ROWS) this.#findVaryingColumns(first, rows);
    const { statement, readShared, readVarying } = this.#plans.get(rows.length) ?? this.#plan(rows.length);
    const values: SqlValue[] = [];
    readShared(first, values);
    for (const row of rows) readVarying(row, values);
    return Number(statement.run(...values).changes);
  }

  #findVaryingColumns(first: Row, rows: readonly Row[]): void {
    const differences = (this.#differences ??= columnComparer(this.target.columns));
    const before = this.#varying;
    for (const row of rows) this.#varying |= differences(first, row);
    if (this.#varying !== before) this.#plans.delete(MANY_ROWS);
  }

  #plan(count: number): Plan<Row> {
    const { table, columns, onConflict } = this.target;
    const varying = columns.filter((_, index) => count < MANY_ROWS || (this.#varying & (1 << index)) !== 0);
    const shared = columns.filter((column) => !varying.includes(column));
    const tuples = `VALUES ${Array(count)
      .fill(`(${varying.map(() => '?').join(', ')})`)
      .join(', ')}`;
    // `WHERE true` keeps SQLite from parsing the ON of the conflict clause as part of a join.
    const source =
      shared.length === 0 ? tuples : `SELECT ${'?, '.repeat(shared.length)}* FROM (${tuples}) WHERE true`;
    const into = `INTO ${table} (${[...shared, ...varying].join(', ')}) ${source}`;
    const plan = {
      statement: this.database.prepare(
        onConflict === undefined ? `INSERT OR IGNORE ${into}` : `INSERT ${into} ${onConflict}`,
      ),
      readShared: columnReader<Row>(shared),
      readVarying: columnReader<Row>(varying),
    };
    this.#plans.set(count, plan);
    return plan;
  }
}
