/** Measures the current load, and estimates how many free database pages it will fill before the next cleanup run frees more. */
import { LOAD_WINDOW_MS, RECORDS_PER_KEPT_PAGE } from '../limits.js';
import type { Tables } from '../projection/tables.js';

/**
 * SQL for the total number of log records that were projected into the database file. It sums over all partitions, because they
 * all fill the same free pages.
 */
const RECORDS = 'SELECT total(position) AS records FROM partitions';

export class FileLoad {
  /** The period over which the load is measured. After this long without records, the estimate is 0. */
  readonly windowMs: number;
  /** The samples within the window, preceded by the newest sample from before the window. */
  #samples: { readonly wallClockMs: number; readonly records: number }[] = [];

  constructor(private readonly periodMs: number) {
    this.windowMs = Math.min(periodMs, LOAD_WINDOW_MS);
  }

  neededPages(tables: Tables, wallClockMs: number): number {
    return Math.floor((this.recordsPerMs(tables, wallClockMs) * this.periodMs) / RECORDS_PER_KEPT_PAGE);
  }

  recordsPerMs({ statements }: Tables, wallClockMs: number): number {
    const records = statements.prepared<{ records: number }>(RECORDS).get()?.records ?? 0;
    // Drop samples from the future, which exist if an operator has set the clock back.
    const earlier = this.#samples.filter((sample) => sample.wallClockMs < wallClockMs);
    const start = earlier.findLastIndex((sample) => sample.wallClockMs + this.windowMs <= wallClockMs);
    this.#samples = [...earlier.slice(Math.max(start, 0)), { wallClockMs, records }];
    const [first = { wallClockMs, records }] = this.#samples;
    return Math.max(0, records - first.records) / Math.max(wallClockMs - first.wallClockMs, this.windowMs);
  }
}
