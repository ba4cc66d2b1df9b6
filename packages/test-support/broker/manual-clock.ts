// A clock that stands still until a test moves it. "Soon" is a real turn of the event loop.
import type { Runtime, Timer } from '@grevy/protocol';

interface PendingTimer {
  at: number;
  readonly callback: () => void;
}

export class ManualClock implements Runtime {
  readonly #timers = new Set<PendingTimer>();
  #now = 1_714_564_800_000;
  #elapsedMs = 0;

  now(): number {
    return this.#now;
  }

  monotonicMs(): number {
    return this.#elapsedMs;
  }

  random(): number {
    return 0.5;
  }

  after(delayMs: number, callback: () => void): Timer {
    const timer = { at: this.#now + delayMs, callback };
    this.#timers.add(timer);
    return { cancel: () => this.#timers.delete(timer) };
  }

  defer(callback: () => void): void {
    setImmediate(callback);
  }

  /** Sets the time, as somebody may set that of a machine: delays stay as long as they are. */
  set(now: number): void {
    for (const timer of this.#timers) timer.at += now - this.#now;
    this.#now = now;
  }

  /** Moves the time and lets what became due happen, in the order of the dates. */
  async advance(milliseconds: number): Promise<void> {
    const end = this.#now + milliseconds;
    for (;;) {
      const [next] = [...this.#timers].filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      if (next === undefined) break;
      this.#timers.delete(next);
      this.#passTo(next.at);
      next.callback();
      await settled();
    }
    this.#passTo(end);
    await settled();
  }

  #passTo(now: number): void {
    const passedMs = Math.max(now - this.#now, 0);
    this.#now += passedMs;
    this.#elapsedMs += passedMs;
  }
}

/** Lets everything that is to happen "soon" happen. */
export async function settled(): Promise<void> {
  for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setImmediate(resolve));
}
