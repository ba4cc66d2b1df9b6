/** Reads the rows of a table in the order of their keys, a few at a time. */
import { SCRUBBED_ROWS_PER_STEP } from '../limits.js';
import { damage } from '../storage/damage.js';
import { primaryKeyOf } from '../storage/primary-key.js';
import type { Database, SqlRow } from '../storage/sqlite.js';
import { columnsOf } from '../storage/table-columns.js';
import { type IndexDefinition, indexesOf } from '../storage/table-indexes.js';
import { entrySql, joinedSql } from './bucket-sums.js';
import { parameterSql, type Place, placeAt, placeSql } from './places.js';

export interface ScannedRows {
  readonly count: number;
  readonly bytes: number;
  /** For each index that the scan has not checked by lookups, the index entries that the scanned rows should have. */
  readonly entries: readonly Uint8Array[];
  /** The place of the last row that was read, or undefined at the end of the table. */
  readonly last: Place | undefined;
}

export class TableScan {
  readonly key: readonly string[];
  readonly indexes: readonly IndexDefinition[];
  /**
   * Whether the first column of the primary key is an integer other than the partition ID, so that only few rows share each of
   * its values.
   */
  readonly hasBuckets: boolean;
  readonly #columns: readonly string[];

  constructor(
    private readonly database: Database,
    readonly table: string,
  ) {
    this.key = primaryKeyOf(database, table);
    this.indexes = indexesOf(database, table).filter(({ isPrimaryKey }) => !isPrimaryKey);
    this.#columns = columnsOf(database, table);
    const integerKey =
      "SELECT 1 FROM pragma_table_info(?) WHERE pk = 1 AND type = 'INTEGER' AND name <> 'partition'";
    this.hasBuckets = database.prepare(integerKey).get(table) !== undefined;
  }

  /**
   * Reads the next rows of the table in full, and checks that each can be found by its primary key.
   * @param after the primary key to start after. It may have only the first key column, and is empty at the beginning.
   * @param looksUp whether each row is also looked up in every index
   * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
   */
  read(after: Place, looksUp: boolean): ScannedRows {
    const { database, table, key } = this;
    const { count, bytes, missing, ...entries } =
      database.prepare<SqlRow>(this.query(after, looksUp)).get(...after) ?? {};
    if (typeof missing === 'string') throw damage(`row ${missing} of ${table} does not match its indexes`);
    const last = placeAt(
      database,
      `SELECT ${placeSql(key)} ${this.#rest(after)}`,
      after,
      SCRUBBED_ROWS_PER_STEP,
    );
    if (last?.join() === after.join())
      throw new Error(`The scrub does not get past row ${after.join()} of ${table}.`);
    return {
      count: Number(count),
      bytes: Number(bytes),
      entries: Object.values(entries).filter((joined) => joined instanceof Uint8Array),
      last,
    };
  }

  query(after: Place, looksUp: boolean): string {
    const { table, key, indexes } = this;
    const isSameRow = key.map((column) => `${column} = scrubbed.${column}`).join(' AND ');
    const ofRow = `FROM ${table} NOT INDEXED WHERE ${isSameRow}`;
    const lookUps = (looksUp ? indexes : []).map(
      ({ name, terms, condition }) => `CASE WHEN ${condition} THEN EXISTS (
        SELECT 1 FROM ${table} INDEXED BY ${name} WHERE (${condition}) AND ${isSameRow} AND (${terms}) IS (SELECT ${terms} ${ofRow})
      ) ELSE 1 END`,
    );
    const isFound = [`EXISTS (SELECT 1 FROM ${table} WHERE ${isSameRow})`, ...lookUps].join(' AND ');
    // The cast makes SQLite follow the overflow pages of a long value.
    const lengths = this.#columns.map((column) => `ifnull(length(CAST("${column}" AS BLOB)), 0)`);
    const summed = looksUp ? [] : indexes;
    const entries = summed.map(
      (index, number) => `, CASE WHEN ${index.condition} THEN ${entrySql(index, key)} END AS e${number}`,
    );
    const joined = summed.map((_, number) => `, ${joinedSql(`e${number}`)} AS joined${number}`);
    return `SELECT count(*) AS count, total(rowBytes) AS bytes, min(missing) AS missing ${joined.join('')} FROM (
      SELECT ${lengths.join(' + ')} AS rowBytes, iif(${isFound}, NULL, concat_ws(',', ${key.join()})) AS missing ${entries.join('')}
      ${this.#rest(after)} LIMIT ${SCRUBBED_ROWS_PER_STEP})`;
  }

  #rest(after: Place): string {
    const { table, key } = this;
    const values = after.map((value, index) => parameterSql(value, index + 1));
    const condition =
      after.length === 0 ? '' : `WHERE (${key.slice(0, after.length).join()}) > (${values.join()})`;
    return `FROM ${table} AS scrubbed ${condition} ORDER BY ${key.join()}`;
  }
}
