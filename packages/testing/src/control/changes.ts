/** Waits for the next change of an engine. */
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/** How a wait has ended. */
export type WaitOutcome = 'reached' | 'timed-out' | 'stopped';

export class Changes {
  readonly #waiting = new Set<(outcome: WaitOutcome) => void>();

  tell(): void {
    this.#end('reached');
  }

  /** Ends all waits with `stopped`, because no further change will come. */
  stop(): void {
    this.#end('stopped');
  }

  /** Waits for the next change. A timeout of 0 or less expires immediately. */
  next(timeoutMs: number): Promise<WaitOutcome> {
    if (timeoutMs <= 0) return Promise.resolve('timed-out');
    return new Promise((resolve) => {
      const timer = SYSTEM_RUNTIME.after(timeoutMs, () => end('timed-out'));
      const end = (outcome: WaitOutcome): void => {
        timer.cancel();
        this.#waiting.delete(end);
        resolve(outcome);
      };
      this.#waiting.add(end);
    });
  }

  #end(outcome: WaitOutcome): void {
    for (const end of [...this.#waiting]) end(outcome);
  }
}
