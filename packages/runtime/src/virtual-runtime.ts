/**
 * A runtime whose time advances only on request, for simulations and tests.
 *
 * Invariants:
 *   1. The same seed and the same calls give the same order of callbacks and the same random numbers.
 *   2. A callback never runs inside the call that scheduled it.
 *   3. Callbacks that are due at the same time run in the order in which they were scheduled.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { seededRandom } from './seeded-random.js';

/**
 * Time advances in steps of 1/1024 ms, whose sums are exact. With arbitrary fractions, a tiny remaining delay could be lost to
 * rounding, and would then never elapse.
 */
const PARTS_OF_MS = 1024;

class Task implements Timer {
  #callback: (() => void) | undefined;

  constructor(
    readonly dueMs: number,
    readonly order: number,
    callback: () => void,
  ) {
    this.#callback = callback;
  }

  get isCancelled(): boolean {
    return this.#callback === undefined;
  }

  /** Drops the callback, which frees its references. The task itself stays in the heap. */
  cancel(): void {
    this.#callback = undefined;
  }

  run(): void {
    this.#callback?.();
  }
}

export interface VirtualRuntimeOptions {
  /** The start time in epoch milliseconds, by default 0. */
  readonly startMs?: number;
  /** Seed of `random`; 1 by default. */
  readonly seed?: number;
}

export class VirtualRuntime implements Runtime {
  readonly random: () => number;
  readonly #startMs: number;
  /** A binary heap: the task that is due first is at the front. */
  readonly #tasks: Task[] = [];
  #elapsedMs = 0;
  #order = 0;

  constructor({ startMs = 0, seed = 1 }: VirtualRuntimeOptions = {}) {
    this.#startMs = startMs;
    this.random = seededRandom(seed);
  }

  now(): number {
    return Math.floor(this.#startMs + this.#elapsedMs);
  }

  monotonicMs(): number {
    return this.#elapsedMs;
  }

  after(delayMs: number, callback: () => void): Timer {
    const dueMs = this.#elapsedMs + inWholeParts(Math.max(0, delayMs));
    const task = new Task(dueMs, (this.#order += 1), callback);
    this.#push(task);
    return task;
  }

  defer(callback: () => void): void {
    this.after(0, callback);
  }

  /** When the next callback is due, in milliseconds from now; undefined if there is none. */
  get nextInMs(): number | undefined {
    while (this.#tasks[0]?.isCancelled === true) this.#pop();
    const next = this.#tasks[0];
    return next === undefined ? undefined : Math.max(0, next.dueMs - this.#elapsedMs);
  }

  /**
   * Runs the next callback that is due within `limitMs`, and advances the time to it.
   * @returns false, without advancing the time, if no callback is due
   */
  runNext(limitMs = Infinity): boolean {
    const inMs = this.nextInMs;
    if (inMs === undefined || inMs > limitMs) return false;
    const task = this.#pop();
    this.#elapsedMs += inMs;
    task?.run();
    return true;
  }

  /** Advances the time by `durationMs`, and runs every callback that becomes due. */
  advance(durationMs: number): void {
    const endMs = this.#elapsedMs + inWholeParts(durationMs);
    while (this.runNext(endMs - this.#elapsedMs));
    this.#elapsedMs = endMs;
  }

  #push(task: Task): void {
    const tasks = this.#tasks;
    let index = tasks.length;
    tasks.push(task);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const above = tasks[parent];
      if (above === undefined || isBefore(above, task)) break;
      tasks[index] = above;
      index = parent;
    }
    tasks[index] = task;
  }

  #pop(): Task | undefined {
    const tasks = this.#tasks;
    const first = tasks[0];
    const last = tasks.pop();
    if (first === undefined || last === undefined || tasks.length === 0) return first;
    let index = 0;
    for (;;) {
      const left = tasks[2 * index + 1];
      const right = tasks[2 * index + 2];
      const isRight = left !== undefined && right !== undefined && isBefore(right, left);
      const child = isRight ? right : left;
      if (child === undefined || isBefore(last, child)) break;
      tasks[index] = child;
      index = 2 * index + (isRight ? 2 : 1);
    }
    tasks[index] = last;
    return first;
  }
}

function inWholeParts(durationMs: number): number {
  return Math.ceil(durationMs * PARTS_OF_MS) / PARTS_OF_MS;
}

function isBefore(a: Task, b: Task): boolean {
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);
}
