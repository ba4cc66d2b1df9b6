/** A thread for long work. It ends when nothing waits any more: its memory is worth more than the moment of its start. */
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
    this.#waiting += 1;
    try {
      return await this.#thread.ask<Result>(file, request, deadlineMs);
    } finally {
      this.#waiting -= 1;
      if (this.#waiting === 0) void this.close();
    }
  }

  async close(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    const ending = thread?.close();
    this.#ended = this.#ended.then(() => ending);
    await this.#ended;
  }
}
