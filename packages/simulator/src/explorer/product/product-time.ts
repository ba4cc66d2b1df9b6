/**
 * The virtual time of the server that the explorer tests. The monotonic clock runs while the explorer waits, but the wall clock
 * moves only when it is set forward.
 * The wall clock can therefore skip an hour without the heartbeats of that hour being simulated, and no BPMN timer fires while an
 * oracle waits for a response.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME, VirtualRuntime } from '@grevy/runtime';

const START_MS = Date.UTC(2026, 0, 5, 9);
/**
 * The simulation skips pauses. Before it skips one that is longer than this, it lets the real event loop run once, so that the
 * streams of `node:http` can finish.
 */
const SHORT_PAUSE_MS = 5;
const FILE_REQUESTS = new Set(['FSReqPromise', 'CloseReq']);

export class ProductTime implements Runtime {
  readonly #virtual: VirtualRuntime;
  #wallClockMs = START_MS;

  /**
   * Creates the simulated clock and timers.
   * @param checkLimits is called between timer callbacks, and may throw to abort the current wait
   */
  constructor(
    seed: number,
    private readonly checkLimits: () => void,
  ) {
    this.#virtual = new VirtualRuntime({ seed });
  }

  random(): number {
    return this.#virtual.random();
  }

  now(): number {
    return this.#wallClockMs;
  }

  monotonicMs(): number {
    return this.#virtual.monotonicMs();
  }

  after(delayMs: number, callback: () => void): Timer {
    return this.#virtual.after(delayMs, callback);
  }

  defer(callback: () => void): void {
    this.#virtual.defer(callback);
  }

  setForward(durationMs: number): void {
    this.#wallClockMs += Math.ceil(durationMs);
  }

  /** Runs the scheduled callbacks until the condition is met. Returns false on a timeout. */
  async runUntil(isMet: () => boolean, timeoutMs: number): Promise<boolean> {
    const deadlineMs = this.monotonicMs() + timeoutMs;
    for (;;) {
      await new Promise((resolve) => process.nextTick(resolve));
      // Virtual time stands still while modules are lazily imported, so that the speed of the disk cannot affect the run.
      while (isReadingFiles()) await turnOfEventLoop();
      this.checkLimits();
      if (isMet()) return true;
      if ((this.#virtual.nextInMs ?? Infinity) > SHORT_PAUSE_MS) {
        await turnOfEventLoop();
        if (isMet()) return true;
      }
      if (!this.#virtual.runNext(deadlineMs - this.monotonicMs())) return false;
    }
  }

  async runFor(durationMs: number): Promise<void> {
    let isOver = false;
    this.after(durationMs, () => (isOver = true));
    await this.runUntil(() => isOver, Infinity);
  }

  /** Runs the scheduled callbacks until the promise settles. On a timeout, it throws the error that `timedOut` creates. */
  async await<T>(promise: Promise<T>, timeoutMs: number, timedOut: () => Error): Promise<T> {
    let isSettled = false;
    const settle = () => (isSettled = true);
    promise.then(settle, settle);
    if (await this.runUntil(() => isSettled, timeoutMs)) return promise;
    throw timedOut();
  }
}

function turnOfEventLoop(): Promise<void> {
  return new Promise((resolve) => SYSTEM_RUNTIME.defer(resolve));
}

function isReadingFiles(): boolean {
  return process.getActiveResourcesInfo().some((name) => FILE_REQUESTS.has(name));
}
