/**
 * Aborts searches that read very many rows, so that other queries do not wait behind them. SQLite itself runs until it has the
 * result, but conditions with `IS_READ` call back into JavaScript, which counts the rows.
 */
import { MAX_QUICKLY_READ_ROWS, MAX_ROWS_WITHOUT_SCAN, MAX_TRIED_ROWS } from '../limits.js';
import { checkInterruption } from './interruption.js';
import type { Database } from './sqlite.js';

/** Signals that the search has to be repeated on a thread where it does not block short queries. */
export class LongSearch extends Error {
  override readonly name = 'LongSearch';
}

/** Signals that the search reads the whole history, and has to be repeated on the thread for scans. */
export class Scan extends LongSearch {}

/**
 * Only one in this many rows calls from SQLite into JavaScript to be counted, because such a call takes as long as reading
 * several rows.
 */
const ROWS_PER_CALL = 64;

const COUNT_ROWS = 'countRows()';

/**
 * An always-true SQL condition that estimates how many rows a query reads. It must come first in the WHERE clause, so that it
 * also sees the rows that other conditions reject. It counts a random sample of the rows, because a sample by key could be skewed
 * by patterns in the keys.
 */
export const IS_READ = `(random() & ${ROWS_PER_CALL - 1} OR ${COUNT_ROWS})`;

/**
 * The sampling interval of `IS_PASSED`, an always-true SQL condition that estimates how many index entries a query reads. It
 * counts only the keys that are divisible by this prime. Sampling with `random()` would cost more than reading an entry.
 */
const ENTRIES_PER_CALL = 509;
export const IS_PASSED = `(key % ${ENTRIES_PER_CALL} OR ${COUNT_ROWS})`;

/**
 * Returns a variant of the row-counting SQL condition `IS_READ` for a subquery. SQLite may merge a subquery into the outer query,
 * and would then count only the outer rows. Mentioning a column of the inner table forces it to evaluate the condition for each
 * inner row.
 */
export function isReadFrom(table: string): string {
  return `(random() & ${ROWS_PER_CALL - 1} OR ${COUNT_ROWS} OR ${table}.key)`;
}

/** The state of the current query. It can be global, because a thread runs one query at a time. */
const current = { rows: 0, maxRows: Infinity, isBrokenOff: false, scanFromRows: Infinity };

/** Registers the SQL functions that `IS_READ` and `CHECK_INTERRUPTION` call. */
export function countReadRows(database: Database): void {
  database.function('checkInterruption', () => {
    checkInterruption();
    return 1;
  });
  database.function('countRows', () => {
    noteReadRows(ROWS_PER_CALL);
    return 1;
  });
}

/** Counts rows on behalf of an SQL function, and aborts its statement if the current work has read too many. */
export function noteReadRows(rows: number): void {
  checkInterruption();
  current.rows += rows;
  current.isBrokenOff = current.rows > current.maxRows;
  if (current.isBrokenOff) throw new Error('Too many rows have to be read');
}

/**
 * Runs work that must not keep other queries waiting.
 * @throws {LongSearch} if it reads more than `MAX_QUICKLY_READ_ROWS` rows
 */
export function quickly<Result>(work: () => Result): Result {
  return readingAtMost(MAX_QUICKLY_READ_ROWS, work);
}

/** Resets the scan detection. It must be called before each query on a thread that uses `isScanning`. */
export function beginQuery(): void {
  current.scanFromRows = current.rows + MAX_ROWS_WITHOUT_SCAN;
}

/**
 * Notes that no index narrows the current search. Unless the search ends within a few more rows, it is then treated as a scan of
 * the whole history.
 */
export function expectScan(): void {
  current.scanFromRows = Math.min(current.scanFromRows, current.rows + MAX_TRIED_ROWS);
}

/**
 * Whether the current query has read so many rows that it counts as a scan of the history. Elapsed time would be a poor measure,
 * because a short search is slow too if its pages come from the disk.
 */
export function isScanning(): boolean {
  return current.rows > current.scanFromRows;
}

/** Returns how many rows the current work may still read. */
export function rowsLeft(): number {
  return current.maxRows - current.rows;
}

/** Throws `LongSearch` if the current work needs more rows than it may still read. */
export function requireRows(rows: number): void {
  if (rows > rowsLeft()) throw new LongSearch('Too many rows have to be read');
}

/**
 * Throws `LongSearch` if the current work has a row limit, so that work which will certainly be long moves to another thread at
 * once.
 */
export function announceLongSearch(): void {
  requireRows(Infinity);
}

/**
 * Runs work with a limit on the rows that it reads.
 * @throws {LongSearch} when the work has read about this many rows and is not done
 */
export function readingAtMost<Result>(rows: number, work: () => Result): Result {
  const { maxRows } = current;
  current.maxRows = Math.min(maxRows, current.rows + rows);
  try {
    return work();
  } catch (error) {
    // The flag is checked instead of the error, because SQLite does not always pass the original error on.
    if (!current.isBrokenOff) throw error;
    current.isBrokenOff = false;
    throw new LongSearch('Too many rows have to be read', { cause: error });
  } finally {
    current.maxRows = maxRows;
  }
}

/**
 * Runs `work`, but abandons it and returns undefined if it reads more than `rows` rows. Any call of `expectScan` by the abandoned
 * work is undone, so that it does not affect the next query plan that the caller tries.
 */
export function withinRows<Result>(rows: number, work: () => Result): Result | undefined {
  const { scanFromRows } = current;
  try {
    return readingAtMost(rows, work);
  } catch (error) {
    if (!(error instanceof LongSearch) || isBeyondLimit()) throw error;
    checkInterruption();
    current.scanFromRows = scanFromRows;
    return undefined;
  }
}

/**
 * Runs two query plans for the same result alternately, with a growing limit on the rows read, until one finishes. This takes
 * little longer than the better plan alone. If a plan's rows are costly to read, because they are scattered over the file, the
 * plan must declare that extra cost with `requireRows`.
 */
export function soonerOf<Result>(first: () => Result, second: () => Result): Result {
  for (let rows = MAX_TRIED_ROWS; ; rows *= 4) {
    const found = withinRows(rows, first) ?? withinRows(4 * rows, second);
    if (found !== undefined) return found;
  }
}

/** Whether the current work has exceeded its limit of rows. */
function isBeyondLimit(): boolean {
  return current.rows > current.maxRows;
}
