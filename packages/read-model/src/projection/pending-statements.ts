/** Collects SQL statements that are run in the same transaction as the rows are written. */
import { CHARACTERS_PER_ROW } from '../limits.js';
import type { Database, SqlValue, Statement } from '../storage/sqlite.js';

export class PendingStatements {
  readonly #prepared = new Map<string, Statement>();
  #waiting: { readonly sql: string; readonly parameters: readonly SqlValue[] }[] = [];
  #characters = 0;

  constructor(private readonly database: Database) {}

  /**
   * The size of the waiting statements in rows. A long text counts as several rows, so that large variables are written before
   * they fill the memory.
   */
  get unwritten(): number {
    return this.#waiting.length + Math.floor(this.#characters / CHARACTERS_PER_ROW);
  }

  /**
   * Queues a statement for the next write.
   * @param sql one of a small set of texts, because each text stays prepared
   */
  add(sql: string, ...parameters: readonly SqlValue[]): void {
    this.#waiting.push({ sql, parameters });
    for (const parameter of parameters)
      if (typeof parameter === 'string') this.#characters += parameter.length;
  }

  /**
   * Returns a cached prepared statement, which the caller runs at once.
   * @param sql one of a small set of texts, because each text stays prepared
   */
  prepared<Row = unknown>(sql: string): Statement<Row> {
    const statement = this.#prepared.getOrInsertComputed(sql, () => this.database.prepare(sql));
    // The cast is safe, because the same SQL text always selects the same columns.
    return statement as Statement<Row>;
  }

  write(): void {
    for (const { sql, parameters } of this.#waiting) this.prepared(sql).run(...parameters);
  }

  written(): void {
    this.#waiting = [];
    this.#characters = 0;
  }
}
