/**
 * The clock and timers of one simulated process, which can hang (as under SIGSTOP) or be killed while other processes continue.
 */
import type { Runtime, Timer } from '@grevy/protocol';

export class SimulatedProcess implements Runtime {
  #state: 'running' | 'hanging' | 'killed' = 'running';
  #missed: (() => void)[] = [];
  readonly #killListeners: (() => void)[] = [];

  constructor(private readonly outside: Runtime) {}

  get isKilled(): boolean {
    return this.#state === 'killed';
  }

  now(): number {
    return this.outside.now();
  }

  monotonicMs(): number {
    return this.outside.monotonicMs();
  }

  after(delayMs: number, callback: () => void): Timer {
    let isCancelled = false;
    const run = () => {
      if (isCancelled) return;
      if (this.#state === 'running') callback();
      else if (this.#state === 'hanging') this.#missed.push(run);
    };
    const timer = this.outside.after(delayMs, run);
    return {
      cancel: () => {
        isCancelled = true;
        timer.cancel();
      },
    };
  }

  /** Waits for a duration. The promise never resolves if the process is killed meanwhile. */
  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.after(durationMs, resolve);
    });
  }

  defer(callback: () => void): void {
    this.after(0, callback);
  }

  random(): number {
    return this.outside.random();
  }

  hang(): void {
    if (this.#state === 'running') this.#state = 'hanging';
  }

  /** Ends a hang, and runs the callbacks that became due during it in their original order. */
  wakeUp(): void {
    if (this.#state !== 'hanging') return;
    this.#state = 'running';
    for (const callback of this.#missed.splice(0)) this.outside.defer(callback);
  }

  onKill(listener: () => void): void {
    this.#killListeners.push(listener);
  }

  /** Kills the process, so that none of its timers fires any more. */
  kill(): void {
    this.#state = 'killed';
    this.#missed = [];
    for (const listener of this.#killListeners.splice(0)) listener();
  }
}
