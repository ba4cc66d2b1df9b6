/** A thread that is sent one task at a time and answers it. It keeps its compiled code from one task to the next. */
import { Worker } from 'node:worker_threads';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/** Most objects of a simulation live for a moment: with more room for new ones, fewer are moved. */
const YOUNG_GENERATION_MB = 256;

export class TaskThread<Task, Result> {
  #worker: Worker | undefined;
  /** Of the task that is running. */
  #pending: { resolve(result: Result): void; reject(error: Error): void } | undefined;

  constructor(
    private readonly program: URL,
    private readonly timeoutMs = Infinity,
  ) {}

  /** @throws when the thread crashes or takes too long. The next task then gets a new thread. */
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
