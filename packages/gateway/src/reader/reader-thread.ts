/** A worker thread that runs reader tasks one at a time. It starts with its first task, and ends when it is idle (ADR 185). */
import { Worker } from 'node:worker_threads';
import type { Caller } from '../caller.js';
import { deadlineExceeded, readerQueueFull, readerTaskTooExpensive, shuttingDown } from '../errors.js';
import type { READER_THREAD_LIMITS } from '../limits.js';
import { FairQueue } from './fair-queue.js';
import type { ReaderTask, ResultOf, TaskName } from './reader-tasks.js';

interface PendingTask {
  readonly task: ReaderTask;
  readonly caller: Caller;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

export class ReaderThread {
  readonly #waiting = new FairQueue<PendingTask>();
  #running: PendingTask | undefined;
  #worker: Worker | undefined;
  /** The timeout of the running task, or else the end of the idle thread. */
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(private readonly limits: typeof READER_THREAD_LIMITS) {}

  /** Rejects with a `GrpcError` if the queue is full, or if the task takes too much time or memory. */
  run<Name extends TaskName>(task: ReaderTask<Name>, caller: Caller): Promise<ResultOf<Name>> {
    if (this.#isClosed) return Promise.reject(shuttingDown());
    const { sender } = caller.access;
    const callerName = sender === undefined ? '' : `${sender.kind} ${sender.name}`;
    const { maxWaiting, maxWaitingPerCaller } = this.limits;
    if (this.#waiting.size >= maxWaiting || this.#waiting.sizeOf(callerName) >= maxWaitingPerCaller) {
      return Promise.reject(readerQueueFull());
    }
    return new Promise((resolve, reject) => {
      this.#waiting.add(callerName, {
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
    clearTimeout(this.#timer);
    for (let pending = this.#running; pending !== undefined; pending = this.#waiting.take()) {
      pending.reject(shuttingDown());
    }
    this.#running = undefined;
    await this.#stopWorker();
  }

  #runNext(): void {
    clearTimeout(this.#timer);
    const { timeoutMs, idleMs } = this.limits;
    this.#running = this.#takeAwaitedTask();
    if (this.#running === undefined) {
      this.#timer = setTimeout(() => void this.#stopWorker(), idleMs).unref();
      return;
    }
    // This timer also keeps the process alive while somebody waits for a result.
    this.#timer = setTimeout(() => this.#fail(readerTaskTooExpensive(`${timeoutMs} ms`)), timeoutMs);
    try {
      this.#worker ??= this.#startWorker();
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
      // A program that embeds the server may have options that a thread refuses, such as --input-type.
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
    worker.unref();
    return worker;
  }

  /** The next task gets a new worker. */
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
