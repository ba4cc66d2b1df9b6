/**
 * Runs tasks strictly one after the other, in the order of their submission.
 *
 * If no task is running, a new task starts synchronously, and a synchronous task allocates no promise. That matters because most
 * exports are synchronous, and there are a hundred thousand per second.
 */
import { messageOf } from '@grevy/protocol/message-of';

type Task = () => void | Promise<void>;

export class SerialExecutor {
  #busy = false;
  #waiting: (() => void)[] = [];
  #effects: (() => void)[] = [];

  get isBusy(): boolean {
    return this.#busy;
  }

  /**
   * Runs a task after all earlier tasks have ended. If the task ends synchronously, this returns undefined or throws its error;
   * otherwise it returns a promise for the task. A failed task does not affect the next task.
   */
  run(task: Task): Promise<void> | undefined {
    if (!this.#busy) return this.#begin(task);
    return new Promise((resolve, reject) => {
      this.#waiting.push(() => {
        try {
          resolve(this.#begin(task));
        } catch (error) {
          reject(error instanceof Error ? error : new Error(messageOf(error)));
        }
      });
    });
  }

  /** Runs `effect` right after the current task, or at once if no task is running. */
  afterCurrent(effect: () => void): void {
    if (this.#busy) this.#effects.push(effect);
    else effect();
  }

  #begin(task: Task): Promise<void> | undefined {
    this.#busy = true;
    let running: unknown;
    try {
      running = task();
    } catch (error) {
      this.#end();
      throw error;
    }
    if (typeof running !== 'object' || running === null) {
      this.#end();
      return undefined;
    }
    // The task may have returned any thenable, such as the promise of a library, so `Promise.resolve` converts it to a native
    // promise.
    return Promise.resolve(running)
      .finally(() => this.#end())
      .then(() => undefined);
  }

  #end(): void {
    const effects = this.#effects;
    if (effects.length > 0) {
      this.#effects = [];
      for (const effect of effects) effect();
    }
    const next = this.#waiting.shift();
    this.#busy = next !== undefined;
    if (next !== undefined) queueMicrotask(next);
  }
}
