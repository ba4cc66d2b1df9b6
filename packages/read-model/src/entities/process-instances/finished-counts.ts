/**
 * Counts how many instances of each process have ended in each of the last hours. One row has all hours of a process as a JSON
 * list with the oldest first, because the hours of thousands of processes are read together.
 */
import { FINISHED_HOURS } from '../../limits.js';
import type { Database, Statement } from '../../storage/sqlite.js';
import type { FinishedCountRow } from './row.js';

export class FinishedCounts {
  /** The counts that are not written yet, by process and hour. */
  readonly #added = new Map<number, Map<number, number>>();
  readonly #select: Statement<Pick<FinishedCountRow, 'hour' | 'counts'>>;
  readonly #replace: Statement;

  constructor(database: Database) {
    this.#select = database.prepare('SELECT hour, counts FROM finishedCounts WHERE process = ?');
    this.#replace = database.prepare(
      'INSERT OR REPLACE INTO finishedCounts (process, hour, counts) VALUES (?, ?, ?)',
    );
  }

  /**
   * Adds to the count of a process in one hour.
   * @param hour the number of hours since 1970
   */
  add(process: number, hour: number, count = 1): void {
    const hours = this.#added.getOrInsertComputed(process, () => new Map<number, number>());
    hours.set(hour, (hours.get(hour) ?? 0) + count);
  }

  write(): void {
    for (const [process, added] of this.#added) {
      const row = this.#select.get(process);
      const known = row?.hour ?? 0;
      const hour = Math.max(known, ...added.keys());
      const counts = countsUntil(hour, known, JSON.parse(row?.counts ?? '[]') as readonly number[]);
      this.#replace.run(
        process,
        hour,
        JSON.stringify(counts.map((n, index) => n + (added.get(hour - FINISHED_HOURS + 1 + index) ?? 0))),
      );
    }
  }

  written(): void {
    this.#added.clear();
  }
}

/** Shifts a list of hourly counts, so that it ends at the hour `hour` instead of the hour `last`. Hours without a count get 0. */
export function countsUntil(hour: number, last: number, counts: readonly number[]): readonly number[] {
  if (hour === last && counts.length === FINISHED_HOURS) return counts;
  return Array.from({ length: FINISHED_HOURS }, (_, index) => counts[index + hour - last] ?? 0);
}
