/** A worker thread that runs one task at a time. It is reused between tasks, so that it keeps its compiled code. */
import { Worker } from 'node:worker_threads';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/**
 * The size of V8's young generation. Most objects of a simulation are short-lived, so a large one means that fewer are copied.
 */
const YOUNG_GENERATION_MB = 256;

export class TaskThread<Task, Result> {
  #worker: Worker | undefined;
  /** The callbacks that settle the promise of the running task. */
  #pending: { resolve(result: Result): void; reject(error: Error): void } | undefined;

  constructor(
    private readonly program: URL,
    private readonly timeoutMs = Infinity,
  ) {}

  /** Runs a task in the thread. It rejects if the thread crashes or takes too long, and the next task then gets a new thread. */
  async run(task: Task): Promise<Result> {
    const timedOut = () => this.#pending?.reject(new Error('The thread does not answer.'));
    const timer = SYSTEM_RUNTIME.after(this.timeoutMs, timedOut);
    try {
      return await new Promise<Result>((resolve, reject) => {
        this.#pending = { resolve, reject };
        (this.#worker ??= this.#start()).postMessage(task);
      });
    } catch (error) {
      await this.close();
      throw error;
    } finally {
      timer.cancel();
    }
  }

  async close(): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }

  #start(): Worker {
    return new Worker(this.program, { resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB } })
      .on('message', (result: Result) => this.#pending?.resolve(result))
      .on('error', (error: Error) => this.#pending?.reject(error))
      .on('exit', (code) => this.#pending?.reject(new Error(`The thread has ended with ${code}.`)));
  }
}
