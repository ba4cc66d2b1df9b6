/** Manages the worker threads that write the checkpoints of stores, and chooses a thread for each checkpoint (ADR 4). */

import { Worker } from 'node:worker_threads';
import type { Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_WAIT_FOR_WRITER_MS } from './limits.js';
import './writer-exit.js';
import type { WriterReply, WriterRequest } from './writer-protocol.js';

/** A checkpoint that a thread is writing. */
export interface WriterListener {
  replied(reply: WriterReply): void;
  abort(): Promise<void>;
  waitUntilClosed(): void;
}

export type Send = (request: WriterRequest) => void;

/** The thread copies and checks bytes; it needs little heap of its own. */
const THREAD_LIMITS = { maxYoungGenerationSizeMb: 8 };

class WriterThread {
  readonly #worker = new Worker(new URL('./checkpoint-worker.js', import.meta.url), {
    name: 'checkpoint-writer',
    resourceLimits: THREAD_LIMITS,
  });
  readonly #exited: Promise<void>;
  #checkpoint: WriterListener | undefined;

  constructor(private readonly events: { idle(): void; exited(): void }) {
    let detail = 'the thread ended';
    // Aborts the checkpoint if the owning thread exits, as a partition thread does after an uncaught error (writer-exit.ts).
    const beforeProcessExits = (): void => {
      void this.#checkpoint?.abort();
      this.#checkpoint?.waitUntilClosed();
    };
    process.on('exit', beforeProcessExits);
    this.#worker.on('message', (reply: WriterReply) => this.#replied(reply));
    this.#worker.on('error', (error) => (detail = messageOf(error)));
    this.#exited = new Promise((resolve) => {
      this.#worker.on('exit', () => {
        process.off('exit', beforeProcessExits);
        events.exited();
        this.#checkpoint?.replied({ type: 'failed', detail });
        resolve();
      });
    });
    // `unref` is called last, because adding a message listener makes the worker keep the process alive again.
    this.#worker.unref();
  }

  get isIdle(): boolean {
    return this.#checkpoint === undefined;
  }

  /** Returns the function that sends the checkpoint's requests. The thread keeps the process alive until the last reply. */
  take(checkpoint: WriterListener): Send {
    this.#checkpoint = checkpoint;
    this.#worker.ref();
    // The buffers with the changes are copied instead of transferred. The first time that a thread transfers a buffer, V8
    // discards all compiled code that uses typed arrays. That costs a busy server half a second.
    return (request) => this.#worker.postMessage(request);
  }

  /** Ends the thread. This must be called only while the thread is writing no checkpoint. */
  exit(): Promise<void> {
    this.#worker.ref();
    this.#worker.postMessage('exit');
    return this.#exited;
  }

  #replied(reply: WriterReply): void {
    this.#checkpoint?.replied(reply);
    if (reply.type === 'written') return;
    this.#checkpoint = undefined;
    this.#worker.unref();
    this.events.idle();
  }
}

/**
 * The pool of threads that write checkpoints. Most checkpoints take milliseconds, so they normally take turns on one thread. If
 * one is large or its disk hangs, another thread is started for those that wait. It exits when two threads are idle.
 */
class WriterThreads {
  readonly #threads = new Set<WriterThread>();
  readonly #stores = new Set<object>();
  readonly #waiting: ((thread: WriterThread) => void)[] = [];
  #overdue: Timer | undefined;

  /** Registers a store, and starts a thread if there is none. */
  prepare(store: object): void {
    this.#stores.add(store);
    if (this.#threads.size === 0) this.#start();
  }

  /** Queues a checkpoint, and returns the function that sends its requests. They are held back until a thread is free. */
  add(store: object, checkpoint: WriterListener): Send {
    const held: WriterRequest[] = [];
    let send: Send = (request) => void held.push(request);
    this.#waiting.push((thread) => {
      send = thread.take(checkpoint);
      for (const request of held.splice(0)) send(request);
    });
    this.prepare(store);
    this.#assign();
    return (request) => send(request);
  }

  #assign(): void {
    for (const thread of this.#threads) {
      if (!thread.isIdle) continue;
      this.#overdue?.cancel();
      this.#overdue = undefined;
      this.#waiting.shift()?.(thread);
    }
    if (this.#waiting.length > 0)
      this.#overdue ??= SYSTEM_RUNTIME.after(MAX_WAIT_FOR_WRITER_MS, () => this.#start());
  }

  #start(): void {
    const thread: WriterThread = new WriterThread({
      idle: () => {
        this.#assign();
        if (!thread.isIdle || ![...this.#threads].some((other) => other !== thread && other.isIdle)) return;
        this.#threads.delete(thread);
        void thread.exit();
      },
      exited: () => this.#threads.delete(thread),
    });
    this.#threads.add(thread);
    this.#assign();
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
