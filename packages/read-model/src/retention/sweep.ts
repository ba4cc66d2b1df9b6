/**
 * Runs a sweep: a retention pass that reads many rows to remove few. The pass pauses in proportion to the time that it has spent
 * reading, so its share of the CPU does not depend on the size of the history (ADR 125).
 */
import type { Runtime } from '@grevy/protocol';
import { type Budget, Housekeeping, MIN_HOUSEKEEPING_PAUSE_MS } from '@grevy/runtime';
import { MAX_SWEEP_PERIOD_MS, MIN_CLEANUP_PERIOD_MS, SWEEP_STEP_MS } from '../limits.js';
import type { Projection } from '../projection/projection.js';
import type { Tables } from '../projection/tables.js';

/**
 * One pass of a sweep, as a generator that yields after each short piece of work. After it yields `removed`, the changes are
 * written to the file before it continues.
 */
export type Pass = Generator<'read' | 'removed' | 'waiting', void, void>;

/** The clock and the periods that a sweep takes from the `Cleanup` of its partition. */
interface CleanupTimes {
  readonly periodMs: number;
  readonly shortestMs: number;
  readonly openedMs: number;
  nowMs(wallClockMs: number): number;
}

export class Sweep {
  readonly #charge: Budget;
  #running: { readonly pass: Pass; readonly tables: Tables } | undefined;
  /**
   * The start of the cleanup period in which the last sweep began. Periods are aligned with the clock, so that all replicas sweep
   * at the same time.
   */
  #sweptMs: number | undefined;

  constructor(
    private readonly projection: Projection,
    private readonly cleanup: CleanupTimes,
    private readonly runtime: Runtime,
    private readonly begin: (nowMs: number) => Pass,
  ) {
    this.#charge = Housekeeping.of(runtime).budget('retention');
  }

  /**
   * Runs one step of the sweep.
   * @param write writes the projection's pending changes
   * @returns the milliseconds until the next step
   */
  step(write: () => void): number {
    const { projection, cleanup, runtime } = this;
    const { tables } = projection;
    // A purge of all data replaces the tables. Rows that a running pass has read from the old tables are then outdated, so that
    // pass is not continued.
    const pass = this.#running?.tables === tables ? this.#running.pass : this.#duePass();
    this.#running = undefined;
    if (pass === undefined) return cleanup.periodMs;
    write();
    const startMs = runtime.monotonicMs();
    const startUsage = process.cpuUsage();
    let readingMs = 0;
    for (let beforeMs = startMs; ;) {
      const { done, value } = pass.next();
      if (value === 'removed') write();
      const afterMs = runtime.monotonicMs();
      // Only time spent reading lengthens the pause after this step. Time spent removing rows does not, because removals have to
      // keep up with any load.
      if (value !== 'removed') readingMs += afterMs - beforeMs;
      beforeMs = afterMs;
      const isIdle = done === true || value === 'waiting';
      if (!isIdle && afterMs - startMs < SWEEP_STEP_MS) continue;
      if (done !== true) this.#running = { pass, tables };
      // The pause is based on CPU time, so that time spent waiting for a lock or for the processor does not lengthen it.
      const { user, system } = process.cpuUsage(startUsage);
      const pauseMs = this.#charge({ cpuMs: Math.min(readingMs, (user + system) / 1_000) });
      return Math.max(pauseMs, isIdle ? cleanup.periodMs : MIN_HOUSEKEEPING_PAUSE_MS);
    }
  }

  #duePass(): Pass | undefined {
    const { cleanup } = this;
    const periodMs = Math.min(Math.max(cleanup.shortestMs, MIN_CLEANUP_PERIOD_MS), MAX_SWEEP_PERIOD_MS);
    const startOfPeriod = (ms: number) => ms - (ms % periodMs);
    const nowMs = startOfPeriod(cleanup.nowMs(this.runtime.now()));
    if (nowMs === (this.#sweptMs ?? startOfPeriod(cleanup.openedMs))) return undefined;
    this.#sweptMs = nowMs;
    return this.begin(nowMs);
  }
}
