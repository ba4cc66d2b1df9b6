/** A thread for long work. It ends when nothing waits any more: its memory is worth more than the moment of its start. */
import { QueryThread } from './query-thread.js';
import type { ThreadRequest } from './messages.js';

export class OccasionalThread {
  #thread: QueryThread | undefined;
  #waiting = 0;

  constructor(private readonly file: string) {}

  async ask<Result>(request: ThreadRequest): Promise<Result> {
    this.#thread ??= new QueryThread(this.file);
    this.#waiting += 1;
    try {
      return await this.#thread.ask<Result>(request);
    } finally {
      this.#waiting -= 1;
      if (this.#waiting === 0) await this.close();
    }
  }

  async close(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    await thread?.close();
  }
}
