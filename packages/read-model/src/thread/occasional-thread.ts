/** A thread for long work. The thread ends when it is idle, because its memory costs more than its next start. */
import { QueryThread } from './query-thread.js';
import type { ThreadRequest } from './messages.js';

export class OccasionalThread {
  #thread: QueryThread | undefined;
  #waiting = 0;
  /** Resolves when all earlier threads have ended. */
  #ended: Promise<unknown> = Promise.resolve();

  constructor(private readonly timeSliceMs = Infinity) {}

  async ask<Result>(file: string, request: ThreadRequest, deadlineMs: number): Promise<Result> {
    this.#thread ??= new QueryThread(this.timeSliceMs);
    const release = this.retain();
    try {
      return await this.#thread.ask<Result>(file, request, deadlineMs);
    } finally {
      void release();
    }
  }

  /** Keeps the thread and its connections between requests, until the returned function is called. */
  retain(): () => Promise<void> {
    this.#waiting += 1;
    return async () => {
      this.#waiting -= 1;
      if (this.#waiting === 0) await this.close();
    };
  }

  async close(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    const ending = thread?.close();
    this.#ended = this.#ended.then(() => ending);
    await this.#ended;
  }
}
