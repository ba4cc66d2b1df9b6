/** Writes the batches of the read model into their tables, with one statement for each batch. */
import {
  EXPORTED_TABLE_NAMES,
  type ExportedRow,
  type ExportedTable,
  parseRows,
  type RowBatch,
} from '@grevy/read-model/change-feed';
import type { Connection } from '../connection/connection.js';
import { isDataError } from '../connection/problems.js';
import { fitEscapes, fitJson, mayNeedFitting } from './fit-json.js';
import { columnsOf, upsertStatement } from './upsert-statement.js';

export class RowWriter {
  readonly #statements: ReadonlyMap<ExportedTable, string>;

  /**
   * Creates a writer for one schema.
   * @param schema the schema's name, quoted for SQL
   */
  constructor(
    private readonly schema: string,
    private readonly warn: (message: string) => void,
  ) {
    this.#statements = new Map(EXPORTED_TABLE_NAMES.map((name) => [name, upsertStatement(schema, name)]));
  }

  /**
   * Writes the batches into their tables.
   * @param isCareful true if PostgreSQL has already rejected a value in these batches. That value is then searched for and
   * omitted.
   */
  async write(connection: Connection, batches: Iterable<RowBatch>, isCareful: boolean): Promise<void> {
    for (const batch of batches) {
      const { table } = batch;
      if (batch.kind === 'filtered') {
        await connection.query(
          `DELETE FROM ${this.schema}.variables WHERE variable_key = ANY ($1)`,
          batch.keys,
        );
      } else if (batch.kind === 'text' && !(hasJson(table) && (isCareful || mayNeedFitting(batch.json)))) {
        await this.#upsert(connection, table, batch.json);
      } else {
        const rows = batch.kind === 'text' ? parseRows(table, batch.json) : batch.rows;
        if (isCareful) await this.#writeCarefully(connection, table, rows);
        else await this.#upsert(connection, table, listsOf(table, rows, fitJson));
      }
    }
  }

  /**
   * Writes a batch, and bisects it to find the values that PostgreSQL rejects. The limits of `jsonb` depend on the server's
   * settings, so they cannot all be checked in advance.
   */
  async #writeCarefully(
    connection: Connection,
    table: ExportedTable,
    rows: readonly ExportedRow[],
  ): Promise<void> {
    await connection.query('SAVEPOINT batch');
    try {
      await this.#upsert(connection, table, listsOf(table, rows, fitJson));
    } catch (error) {
      if (!isDataError(error)) throw error;
      await connection.query('ROLLBACK TO SAVEPOINT batch');
      const half = Math.ceil(rows.length / 2);
      if (rows.length === 1) await this.#writeWithoutJson(connection, table, rows);
      else
        for (const part of [rows.slice(0, half), rows.slice(half)])
          await this.#writeCarefully(connection, table, part);
    }
    await connection.query('RELEASE SAVEPOINT batch');
  }

  async #writeWithoutJson(
    connection: Connection,
    table: ExportedTable,
    rows: readonly ExportedRow[],
  ): Promise<void> {
    await this.#upsert(
      connection,
      table,
      listsOf(table, rows, () => null),
    );
    const [key] = Object.values(rows[0] ?? {});
    this.warn(
      `PostgreSQL rejects a value of the row ${String(key)} of ${table}. The row is exported without its JSON.`,
    );
  }

  async #upsert(connection: Connection, table: ExportedTable, json: string): Promise<void> {
    await connection.query(this.#statements.get(table) ?? '', fitEscapes(json));
  }
}

function hasJson(table: ExportedTable): boolean {
  return columnsOf(table).some(({ type }) => type === 'jsonb');
}

function listsOf(
  table: ExportedTable,
  rows: readonly ExportedRow[],
  fit: (json: string) => string | null,
): string {
  const columns = columnsOf(table);
  const lists = rows.map((row) => {
    let isAltered = false;
    // `isAltered` is set while the JSON columns are converted, so the column `is_altered` must come after them.
    return columns.map(({ name, type }) => {
      const value = row[name];
      if (name === 'is_altered') return isAltered || value;
      if (type !== 'jsonb' || typeof value !== 'string') return value;
      const fitted = fit(value);
      isAltered ||= fitted !== value;
      return fitted;
    });
  });
  return JSON.stringify(lists);
}
