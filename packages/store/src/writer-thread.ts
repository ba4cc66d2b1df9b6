/** Manages the worker threads that write the checkpoints of stores, and chooses a thread for each checkpoint (ADR 4). */

import { Worker } from 'node:worker_threads';
import type { FromWriterThread, ToWriterThread, WriterReply, WriterRequest } from './writer-protocol.js';

/** A checkpoint that a thread is writing. */
export interface WriterListener {
  readonly isLarge: boolean;
  replied(reply: WriterReply): void;
  abort(): Promise<void>;
  waitUntilClosed(): void;
}

/** The thread copies and checks bytes; it needs little heap of its own. */
const THREAD_LIMITS = { maxYoungGenerationSizeMb: 8 };

export class WriterThread {
  readonly #worker = new Worker(new URL('./checkpoint-worker.js', import.meta.url), {
    name: 'checkpoint-writer',
    resourceLimits: THREAD_LIMITS,
  });
  readonly #checkpoints = new Map<number, WriterListener>();
  readonly #exited: Promise<void>;
  #lastCheckpointId = 0;

  constructor(private readonly events: { idle(): void; exited(): void }) {
    let detail = 'the thread ended';
    // Aborts open checkpoints on exit. In lmdb 3.5, a thread that is stopped within a transaction deadlocks, and the process
    // would never end.
    const beforeProcessExits = (): void => {
      for (const checkpoint of this.#checkpoints.values()) void checkpoint.abort();
      for (const checkpoint of this.#checkpoints.values()) checkpoint.waitUntilClosed();
    };
    process.on('exit', beforeProcessExits);
    this.#worker.on('message', (message: FromWriterThread) => this.#replied(message));
    this.#worker.on('error', (error) => (detail = error.message));
    this.#exited = new Promise((resolve) => {
      this.#worker.on('exit', () => {
        process.off('exit', beforeProcessExits);
        events.exited();
        for (const checkpoint of this.#checkpoints.values()) checkpoint.replied({ type: 'failed', detail });
        resolve();
      });
    });
    // `unref` is called last, because adding a message listener makes the worker keep the process alive again.
    this.#worker.unref();
  }

  get hasLargeCheckpoint(): boolean {
    return [...this.#checkpoints.values()].some(({ isLarge }) => isLarge);
  }

  /** Returns the function that sends the checkpoint's requests. The thread keeps the process alive until the last reply. */
  add(checkpoint: WriterListener): (request: WriterRequest) => void {
    const checkpointId = (this.#lastCheckpointId += 1);
    this.#checkpoints.set(checkpointId, checkpoint);
    this.#worker.ref();
    // The buffers with the changes are copied instead of transferred. The first time that a thread transfers a buffer, V8
    // discards all compiled code that uses typed arrays. That costs a busy server half a second.
    return (request) => this.#worker.postMessage({ checkpointId, request } satisfies ToWriterThread);
  }

  /** Ends the thread. This must be called only while the thread is writing no checkpoint. */
  exit(): Promise<void> {
    this.#worker.ref();
    this.#worker.postMessage('exit' satisfies ToWriterThread);
    return this.#exited;
  }

  #replied({ checkpointId, reply }: FromWriterThread): void {
    const checkpoint = this.#checkpoints.get(checkpointId);
    if (reply.type !== 'written') this.#checkpoints.delete(checkpointId);
    checkpoint?.replied(reply);
    if (this.#checkpoints.size > 0) return;
    this.#worker.unref();
    this.events.idle();
  }
}

/**
 * The pool of threads that write checkpoints. All stores normally share one thread. A large checkpoint blocks its thread until
 * the disk has synced, so another thread is started for checkpoints that begin meanwhile. An extra thread exits when it is idle
 * and some other thread is available again.
 */
class WriterThreads {
  readonly #threads = new Set<WriterThread>();
  readonly #stores = new Set<object>();

  /** The thread for the store's next checkpoint. It is started if necessary, also after a crash. */
  threadFor(store: object): WriterThread {
    this.#stores.add(store);
    for (const thread of this.#threads) if (!thread.hasLargeCheckpoint) return thread;
    const thread: WriterThread = new WriterThread({
      idle: () => {
        if (![...this.#threads].some((other) => other !== thread && !other.hasLargeCheckpoint)) return;
        this.#threads.delete(thread);
        void thread.exit();
      },
      exited: () => this.#threads.delete(thread),
    });
    this.#threads.add(thread);
    return thread;
  }

  /**
   * Unregisters a store that has closed and is writing no checkpoint. When the last store is released, all writer threads exit.
   */
  async release(store: object): Promise<void> {
    if (!this.#stores.delete(store) || this.#stores.size > 0) return;
    const exits = [...this.#threads].map((thread) => thread.exit());
    this.#threads.clear();
    await Promise.all(exits);
  }
}

export const WRITER_THREADS = new WriterThreads();
