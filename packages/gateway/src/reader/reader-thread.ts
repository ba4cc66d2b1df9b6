/** A worker thread that runs reader tasks one at a time. It starts with its first task, and ends when it is idle (ADR 185). */
import { Worker } from 'node:worker_threads';
import { ownerOf, type Runtime, type Timer } from '@grevy/protocol';
import { FairQueue } from '@grevy/runtime/fair-queue';
import type { Caller } from '../caller.js';
import { deadlineExceeded, readerQueueFull, readerTaskTooExpensive, shuttingDown } from '../errors.js';
import type { READER_THREAD_LIMITS } from '../limits.js';
import type { ReaderTask, ResultOf, TaskName } from './reader-tasks.js';

interface PendingTask {
  readonly task: ReaderTask;
  readonly caller: Caller;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

export type CreateReaderThread = typeof createReaderThread;

/**
 * Creates a reader thread. Servers pass this function to their gateway; the test engine does not, because its bundle lacks the
 * thread's entry point.
 */
export function createReaderThread(limits: typeof READER_THREAD_LIMITS, runtime: Runtime): ReaderThread {
  return new ReaderThread(limits, runtime);
}

export class ReaderThread {
  readonly #waiting = new FairQueue<PendingTask>();
  #running: PendingTask | undefined;
  #worker: Worker | undefined;
  /** The timeout of the running task or, while no task runs, the timer that stops the idle thread. */
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(
    private readonly limits: typeof READER_THREAD_LIMITS,
    private readonly runtime: Runtime,
  ) {}

  /** Runs a task on the thread. Rejects with a `GrpcError` if the queue is full, or if the task takes too much time or memory. */
  run<Name extends TaskName>(task: ReaderTask<Name>, caller: Caller): Promise<ResultOf<Name>> {
    if (this.#isClosed) return Promise.reject(shuttingDown());
    const owner = ownerOf(caller.access);
    const { maxWaiting, maxWaitingPerCaller } = this.limits;
    if (this.#waiting.size >= maxWaiting || this.#waiting.sizeOf(owner) >= maxWaitingPerCaller) {
      return Promise.reject(readerQueueFull());
    }
    return new Promise((resolve, reject) => {
      this.#waiting.add(owner, {
        task,
        caller,
        resolve: (result) => resolve(result as ResultOf<Name>),
        reject,
      });
      if (this.#running === undefined) this.#runNext();
    });
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    for (let pending = this.#running; pending !== undefined; pending = this.#waiting.take()) {
      pending.reject(shuttingDown());
    }
    this.#running = undefined;
    await this.#stopWorker();
  }

  #runNext(): void {
    this.#timer?.cancel();
    const { timeoutMs, idleMs } = this.limits;
    this.#running = this.#takeAwaitedTask();
    if (this.#running === undefined) {
      this.#worker?.unref();
      this.#timer = this.runtime.after(idleMs, () => void this.#stopWorker());
      return;
    }
    this.#timer = this.runtime.after(timeoutMs, () => this.#fail(readerTaskTooExpensive(`${timeoutMs} ms`)));
    try {
      this.#worker ??= this.#startWorker();
      // Keep the process alive while a caller waits for a result.
      this.#worker.ref();
      this.#worker.postMessage(this.#running.task);
    } catch (error) {
      this.#fail(new Error('The thread that reads models could not be started.', { cause: error }));
    }
  }

  #takeAwaitedTask(): PendingTask | undefined {
    let pending = this.#waiting.take();
    for (; pending?.caller.gone === true; pending = this.#waiting.take()) pending.reject(deadlineExceeded());
    return pending;
  }

  #startWorker(): Worker {
    const { heapMb } = this.limits;
    const worker = new Worker(new URL('./reader-thread-main.js', import.meta.url), {
      resourceLimits: { maxOldGenerationSizeMb: heapMb },
      // Do not inherit Node.js options: a program that embeds the server may use some that a worker thread rejects, such as
      // --input-type.
      execArgv: [],
    });
    worker.on('message', (result: unknown) => {
      if (worker !== this.#worker) return;
      this.#running?.resolve(result);
      this.#runNext();
    });
    worker.on('error', (error: NodeJS.ErrnoException) => {
      if (worker !== this.#worker) return;
      this.#fail(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? readerTaskTooExpensive(`${heapMb} MB`) : error);
    });
    return worker;
  }

  /** Fails the running task and stops its worker, so that the next task starts a new one. */
  #fail(error: Error): void {
    this.#running?.reject(error);
    void this.#stopWorker();
    this.#runNext();
  }

  async #stopWorker(): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }
}
