/** Reads the entries of an index in its own order, a few at a time, and without the rows of its table. */
import { SCRUBBED_ENTRIES_PER_STEP } from '../limits.js';
import type { Database } from '../storage/sqlite.js';
import type { IndexDefinition } from '../storage/table-indexes.js';
import { entrySql, joinedSql } from './bucket-sums.js';
import { parameterSql, type Place, placeAt, placeSql } from './places.js';

export interface ScannedEntries {
  readonly count: number;
  readonly joined: Uint8Array | null;
  /** The index values of the last entry that was read, from which the scan continues. It is undefined at the end of the index. */
  readonly last: Place | undefined;
}

export class IndexScan {
  /** The columns and expressions by which the index is ordered. The last ones are those of the table's key. */
  readonly #terms: readonly string[];
  readonly #isDescending: readonly boolean[];

  constructor(
    private readonly database: Database,
    private readonly table: string,
    private readonly key: readonly string[],
    private readonly index: IndexDefinition,
  ) {
    const terms = splitTerms(index.terms);
    this.#terms = [...terms, ...key.filter((column) => !terms.includes(column))];
    this.#isDescending = database
      .prepare<{ desc: number }>('SELECT "desc" FROM pragma_index_xinfo(?) ORDER BY seqno')
      .all(index.name)
      .map(({ desc }) => desc === 1);
  }

  /**
   * Reads the next entries of the index.
   * @param after the index values of the last entry that was read, or an empty list at the beginning
   */
  read(after: Place): ScannedEntries {
    const { database, index, key } = this;
    const entries = this.query(`${entrySql(index, key)} AS entry`, after);
    const { count = 0, joined = null } =
      database
        .prepare<Omit<ScannedEntries, 'last'>>(
          `SELECT count(*) AS count, ${joinedSql('entry')} AS joined FROM (${entries} LIMIT ${SCRUBBED_ENTRIES_PER_STEP})`,
        )
        .get(...after) ?? {};
    const last = placeAt(
      database,
      this.query(placeSql(this.#terms), after),
      after,
      SCRUBBED_ENTRIES_PER_STEP,
    );
    // In a damaged index, the scan can be led back to earlier entries and loop for ever. So it ends if it has made no progress.
    // The damage is still detected, because the entries that were not read are missing from the checksums.
    return { count, joined, last: last?.join() === after.join() ? undefined : last };
  }

  /**
   * Returns SQL for the index entries that follow a given entry. SQLite cannot seek with `(a, b) > (?, ?)` if the index has
   * expressions or nulls. So the SQL has one range per index column: first `a = ? AND b > ?`, and then `a > ?`.
   */
  query(columns: string, after: Place): string {
    const { name, condition } = this.index;
    const select = (conditions: readonly string[]) =>
      `SELECT ${columns} FROM ${this.table} INDEXED BY ${name} WHERE ${[...conditions, `(${condition})`].join(' AND ')}`;
    if (after.length === 0) return select([]);
    const bounds = this.#terms.map((term, level) => {
      const value = after[level] ?? null;
      const parameter = parameterSql(value, level + 1);
      const operator = this.#isDescending[level] === true ? '<' : '>';
      return {
        same: `(${term}) IS ${parameter}`,
        later: value === null ? `(${term}) IS NOT NULL` : `(${term}) ${operator} ${parameter}`,
      };
    });
    return bounds
      .map(({ later }, level) => select([...bounds.slice(0, level).map(({ same }) => same), later]))
      .reverse()
      .join(' UNION ALL ');
  }
}

/** Splits at the commas that are outside of brackets and strings. */
function splitTerms(list: string): readonly string[] {
  const terms: string[] = [];
  let [start, depth] = [0, 0];
  for (const { 0: token, index } of `${list},`.matchAll(/'[^']*'|[(),]/g)) {
    depth += Number(token === '(') - Number(token === ')');
    if (token !== ',' || depth > 0) continue;
    terms.push(list.slice(start, index).trim());
    start = index + 1;
  }
  return terms;
}
