/**
 * Schedules a thread's background work: checkpoints, snapshots, backups, scrubs, erasure passes and retention (ADR 303). A task
 * works in short slices, and is paused if it has used more than its share of a core. Time spent waiting for a disk, a peer or a
 * busy thread counts towards that pause. One slice runs in each iteration of the event loop, so commands are served between
 * slices.
 */
import type { Runtime } from '@grevy/protocol';
import { HOUSEKEEPING_BUDGETS, HOUSEKEEPING_COSTS_MS, MAX_STAGGER_MS } from './limits.js';
import { sleep } from './sleep.js';

export type HousekeepingKind = keyof typeof HOUSEKEEPING_BUDGETS;

/** The amount of work that a background task has done since its last pause, counted in units such as bytes or rows. */
export type Work = { readonly [Unit in keyof typeof HOUSEKEEPING_COSTS_MS]?: number };

/**
 * A background task awaits this function after each short slice of work, and is paused as needed.
 * @throws once the task has been stopped
 */
export type Pace = (done: Work) => Promise<void>;

/** Takes the amount of work that a background task has just done, and returns for how many milliseconds the task must pause. */
export type Budget = (done: Work) => number;

const SCHEDULERS = new WeakMap<Runtime, Housekeeping>();

export class Housekeeping {
  /** The functions that resume the tasks that wait for their turn, oldest first. */
  readonly #queue: (() => void)[] = [];

  /** Returns the scheduler of a runtime. Each thread has one runtime, and so does each process of a simulation. */
  static of(runtime: Runtime): Housekeeping {
    const scheduler = SCHEDULERS.get(runtime) ?? new Housekeeping(runtime);
    SCHEDULERS.set(runtime, scheduler);
    return scheduler;
  }

  private constructor(private readonly runtime: Runtime) {}

  /**
   * Starts a background task. Returns a function that the task awaits after each slice of its work, and that pauses the task to
   * keep it within its time budget.
   */
  pace(kind: HousekeepingKind, stopped: AbortSignal = new AbortController().signal): Pace {
    const charge = this.budget(kind);
    return async (done) => {
      const pauseMs = charge(done);
      if (pauseMs > 0) await sleep(this.runtime, pauseMs, stopped);
      await new Promise<void>((resume) => {
        if (this.#queue.push(resume) === 1) this.#resumeNext();
      });
      stopped.throwIfAborted();
    };
  }

  /**
   * Starts a background task that schedules its own pauses. Returns a function that tells it how long to pause after each slice
   * of work.
   */
  budget(kind: HousekeepingKind): Budget {
    const { share, burstMs } = HOUSEKEEPING_BUDGETS[kind];
    let paidUntilMs = -Infinity;
    return (done) => {
      const nowMs = this.runtime.monotonicMs();
      paidUntilMs = Math.max(paidUntilMs, nowMs - burstMs / share) + costMs(done) / share;
      return Math.max(0, Math.round(paidUntilMs - nowMs));
    };
  }

  /**
   * Lets commands run between two slices of a checkpoint. Unlike other background work, checkpoints are neither throttled nor
   * queued, because memory would fill up if they fell behind the load.
   */
  yieldToCommands(): Promise<void> {
    return new Promise((resume) => this.runtime.defer(resume));
  }

  #resumeNext(): void {
    this.runtime.defer(() => {
      this.#queue.shift()?.();
      if (this.#queue.length > 0) this.#resumeNext();
    });
  }
}

export interface TaskOwner {
  readonly nodeId?: number | undefined;
  readonly partitionId?: number | undefined;
}

/** The plastic ratio. Multiples of its inverse powers spread any number of points evenly (the R2 low-discrepancy sequence). */
const PLASTIC_RATIO = 1.324717957244746;

/** The offset of a periodic task from the same task of other brokers and partitions. It is less than the period. */
export function staggerMs(periodMs: number, { nodeId = 0, partitionId = 1 }: TaskOwner): number {
  const phase = (nodeId / PLASTIC_RATIO + (partitionId - 1) / PLASTIC_RATIO ** 2) % 1;
  return Math.floor(phase * Math.min(periodMs, MAX_STAGGER_MS));
}

function costMs(done: Readonly<Record<string, number>>): number {
  return Object.entries(HOUSEKEEPING_COSTS_MS).reduce((sum, [unit, ms]) => sum + (done[unit] ?? 0) * ms, 0);
}
