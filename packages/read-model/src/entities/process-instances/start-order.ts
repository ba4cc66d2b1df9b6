/**
 * Measures how far the order in which instances started differs from the order of their keys. Both grow with time, unless the
 * clock is set back. Searches find the newest instances by their keys, so they need a bound for that difference.
 *
 * Invariant: of two instances, the one with the lower key started at most `backMs` after the other one. Instances whose start is
 * unknown (0) do not count.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import type { PartitionRow } from '../../storage/shared-rows.js';
import type { Database, Statement } from '../../storage/sqlite.js';
import type { ProcessInstanceRow } from './row.js';

export class StartOrder {
  #backMs: number;
  #highestKey: number;
  /**
   * The latest start time of any process instance in the database, including instances of other partitions. Those can only make
   * `#backMs` larger than necessary, which is harmless because it is an upper bound.
   */
  #latestMs: number;
  readonly #range: readonly [number, number];
  readonly #before: Statement<Pick<ProcessInstanceRow, 'startedMs'>>;
  readonly #behind: Statement<Pick<ProcessInstanceRow, 'startedMs'>>;

  constructor(database: Database, partitionId: number) {
    this.#range = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
    const known = database
      .prepare<Pick<PartitionRow, 'startsBackMs'>>('SELECT startsBackMs FROM partitions WHERE id = ?')
      .get(partitionId);
    this.#backMs = known?.startsBackMs ?? 0;
    const highest = database
      .prepare<{ key: number | null }>(
        'SELECT max(key) AS key FROM processInstances WHERE key BETWEEN ? AND ?',
      )
      .get(...this.#range);
    this.#highestKey = highest?.key ?? 0;
    const latest = database
      .prepare<{ startedMs: number | null }>('SELECT max(startedMs) AS startedMs FROM processInstances')
      .get();
    this.#latestMs = latest?.startedMs ?? 0;
    const neighbour = 'SELECT startedMs FROM processInstances WHERE startedMs > 0 AND key';
    this.#before = database.prepare(`${neighbour} < ? AND key >= ? ORDER BY key DESC LIMIT 1`);
    this.#behind = database.prepare(`${neighbour} > ? AND key <= ? ORDER BY key LIMIT 1`);
  }

  get backMs(): number {
    return this.#backMs;
  }

  /**
   * Updates `backMs`, the bound on how far start order and key order differ, for process instances that were just inserted or
   * changed.
   */
  add(rows: Iterable<Pick<ProcessInstanceRow, 'key' | 'startedMs'>>): void {
    for (const { key, startedMs } of rows) {
      if (startedMs === 0) continue;
      if (key > this.#highestKey) {
        this.#backMs = Math.max(this.#backMs, this.#latestMs - startedMs);
        this.#highestKey = key;
      } else {
        // This instance arrives after one with a higher key. `#backMs` is the most by which an instance may have started before
        // one with a lower key. Compare the start time with those of the previous and the next key, and add any inversion to
        // `#backMs`.
        const before = this.#before.get(key, this.#range[0])?.startedMs ?? startedMs;
        const behind = this.#behind.get(key, this.#range[1])?.startedMs ?? startedMs;
        this.#backMs += Math.max(0, before - startedMs) + Math.max(0, startedMs - behind);
      }
      this.#latestMs = Math.max(this.#latestMs, startedMs);
    }
  }
}
