/**
 * The threads that run queries on the read model's database files (ADR 273). If a slow query keeps others waiting, it is aborted
 * and restarted on another thread that allows more time. Scans of the whole history have a thread of their own, so that no other
 * query waits for them.
 */
import { ownerOf } from '@grevy/protocol';
import { bytesOfHeap, estimatedBytes, FairBudget } from '@grevy/runtime/memory';
import {
  COUNT_TIMEOUT_MS,
  LONG_THREAD_KEEP_ALIVE_MS,
  LONG_TIME_SLICE_MS,
  QUERY_TIMEOUT_MS,
  QUICK_TIME_SLICE_MS,
  WAITING_QUERIES_HEAP_SHARE,
} from '../limits.js';
import { QueryLimitError } from '../query.js';
import type { Request } from '../requests/request.js';
import { LongSearch, Scan } from '../storage/long-search.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { sharedClockMs, type ThreadRequest } from './messages.js';
import { OccasionalThread } from './occasional-thread.js';
import { QueryThread } from './query-thread.js';

export interface FileQueries {
  /** Whether the first query thread is running. It is false before the first query, and after that thread has failed. */
  isRunning(): boolean;
  /**
   * Runs a request.
   * @throws the errors of `QueryThread.ask`, except for `LongSearch`
   */
  ask(request: Request, signal?: AbortSignal): Promise<unknown>;
  count(request: Extract<ThreadRequest, { kind: 'count' }>): Promise<number>;
  /** Resolves when no thread has the file open. */
  close(): Promise<void>;
}

export class QueryThreads {
  readonly #files = new Set<FileQueries>();
  /** The first query starts the thread, so a broker that gets no queries has none. */
  #quick: QueryThread | undefined;
  readonly #long = new OccasionalThread(LONG_TIME_SLICE_MS, LONG_THREAD_KEEP_ALIVE_MS, QUICK_TIME_SLICE_MS);
  readonly #longest = new OccasionalThread(Infinity, 0, QUICK_TIME_SLICE_MS);
  readonly #scanning = new OccasionalThread(Infinity, LONG_THREAD_KEEP_ALIVE_MS);
  readonly #counting = new OccasionalThread();
  /** Resolves when the threads that were running when a file was last closed have ended. */
  #ended: Promise<unknown> = Promise.resolve();

  get openFiles(): number {
    return this.#files.size;
  }

  open(file: string): FileQueries {
    const memory = new FairBudget(bytesOfHeap(WAITING_QUERIES_HEAP_SHARE));
    const queries: FileQueries = {
      isRunning: () => this.#quick?.hasEnded === false,
      ask: async (request, signal) => {
        // A request for the read model's progress has no deadline, because the broker itself sends it and needs the result even
        // on a very slow machine.
        const deadlineMs = request.kind === 'progress' ? Infinity : sharedClockMs() + QUERY_TIMEOUT_MS;
        const { grow, release } = memory.reserve('access' in request ? ownerOf(request.access) : []);
        if (!grow(estimatedBytes(request))) throw new QueryLimitError('RESOURCE_EXHAUSTED');
        return this.#whileOpen(queries, () => this.#ask(file, request, deadlineMs, signal)).finally(release);
      },
      count: (request) =>
        this.#whileOpen(queries, () => this.#counting.ask(file, request, sharedClockMs() + COUNT_TIMEOUT_MS)),
      close: () => this.#close(queries),
    };
    this.#files.add(queries);
    return queries;
  }

  #ask(
    file: string,
    request: Request,
    deadlineMs: number,
    signal: AbortSignal | undefined,
  ): Promise<unknown> {
    if (this.#quick?.hasEnded !== false) this.#quick = new QueryThread(QUICK_TIME_SLICE_MS);
    const restartOn = (thread: OccasionalThread) => (error: unknown) => {
      if (!(error instanceof LongSearch)) throw error;
      const next = error instanceof Scan ? this.#scanning : thread;
      return next.ask(file, { kind: 'long', request }, deadlineMs, signal);
    };
    return this.#quick
      .ask(file, request, deadlineMs, signal)
      .catch(restartOn(this.#long))
      .catch(restartOn(this.#longest))
      .catch(restartOn(this.#scanning));
  }

  /** Runs a query, and repeats it if it fails because another database file was closed, which ends all query threads. */
  async #whileOpen<Result>(queries: FileQueries, query: () => Promise<Result>): Promise<Result> {
    while (this.#files.has(queries)) {
      const endedBefore = this.#ended;
      try {
        return await query();
      } catch (error) {
        if (this.#ended === endedBefore) throw error;
      }
    }
    throw new ReadModelUnavailableError('The read model is closed.');
  }

  /**
   * Closes a database file by ending all query threads, which releases the file. That is expensive, but
   * files are closed too rarely for it to matter.
   */
  async #close(queries: FileQueries): Promise<void> {
    this.#files.delete(queries);
    const threads = [this.#quick ?? [], this.#long, this.#longest, this.#scanning, this.#counting].flat();
    this.#quick = undefined;
    await (this.#ended = Promise.all([this.#ended, ...threads.map((thread) => thread.close())]));
  }
}
