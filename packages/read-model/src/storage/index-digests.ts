/**
 * Checks that each index matches its table, by comparing checksums that do not depend on the order of the entries. That needs
 * only one scan of each. Looking up every row in every index instead would reread a large file many times, because it does not
 * fit in memory.
 */
import { primaryKeyOf } from './primary-key.js';
import type { Database } from './sqlite.js';
import { type IndexDefinition, indexesOf } from './table-indexes.js';

export interface DigestQueries {
  readonly table: string;
  /**
   * SQL that computes from the table's rows the digest that each index should have. Each result column is named after its index.
   */
  readonly ofTable: string;
  readonly ofIndexes: ReadonlyMap<string, string>;
}

/** Returns the name of an index that does not match its table, or undefined if all indexes match. */
export function findDifferingIndex(database: Database): string | undefined {
  for (const { ofTable, ofIndexes } of digestQueries(database)) {
    const expected = database.prepare<Record<string, number>>(ofTable).get();
    for (const [name, sql] of ofIndexes)
      if (database.prepare<{ digest: number }>(sql).get()?.digest !== expected?.[name]) return name;
  }
  return undefined;
}

export function digestQueries(database: Database): readonly DigestQueries[] {
  database.function('checksum', (entry) => fnv1a(String(entry)));
  const tables = database
    .prepare<{ table: string; primaryIndex: string | null }>(
      `SELECT list.name AS "table", (SELECT name FROM pragma_index_list(list.name) WHERE wr AND origin = 'pk') AS primaryIndex
       FROM pragma_table_list AS list WHERE schema = 'main' AND type = 'table'`,
    )
    .all();
  return tables.flatMap(({ table, primaryIndex }) => {
    const indexes = indexesOf(database, table);
    if (indexes.length === 0) return [];
    const key = primaryIndex === null ? 'rowid' : primaryKeyOf(database, table).join();
    const sumOf = ({ terms }: IndexDefinition) =>
      `sum(CAST(checksum(concat_ws(',', ${terms}, ${key})) AS INTEGER))`;
    const digests = indexes.map(
      (index) => `${sumOf(index)} FILTER (WHERE ${index.condition}) % ${2 ** 32} AS ${index.name}`,
    );
    // The table itself must be scanned, and not one of its indexes. SQLite ignores NOT INDEXED for a table without rowids, so its
    // primary key index is named instead.
    const rows = primaryIndex === null ? 'NOT INDEXED' : `INDEXED BY ${primaryIndex}`;
    const ofIndex = (index: IndexDefinition) =>
      `SELECT ${sumOf(index)} % ${2 ** 32} AS digest FROM ${table} INDEXED BY ${index.name} WHERE ${index.condition}`;
    return {
      table,
      ofTable: `SELECT ${digests.join()} FROM ${table} ${rows}`,
      ofIndexes: new Map(indexes.map((index) => [index.name, ofIndex(index)])),
    };
  });
}

/**
 * Returns the FNV-1a hash of a text as a signed 32-bit integer. Positive and negative hashes mostly cancel out, so that their sum
 * over any number of rows fits into SQLite's integers.
 */
function fnv1a(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
