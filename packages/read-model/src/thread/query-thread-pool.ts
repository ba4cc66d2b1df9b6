/** Spreads the files of a broker's replicas over a few sets of query threads, so that a further partition starts no thread. */
import { availableParallelism } from 'node:os';
import { MAX_QUERY_THREAD_SETS } from '../limits.js';
import { type FileQueries, QueryThreads } from './query-threads.js';

export class QueryThreadPool {
  readonly #sets: readonly QueryThreads[];

  /**
   * Creates the pool.
   * @param size the number of sets of threads. The default leaves one core to the engine.
   */
  constructor(size = Math.min(availableParallelism() - 1, MAX_QUERY_THREAD_SETS)) {
    this.#sets = Array.from({ length: Math.max(size, 1) }, () => new QueryThreads());
  }

  open(file: string): FileQueries {
    return this.#sets.reduce((least, each) => (each.openFiles < least.openFiles ? each : least)).open(file);
  }
}
