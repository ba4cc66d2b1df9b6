/**
 * A small pool of query threads that the database files of all of a broker's replicas share, so that the number of threads does
 * not grow with the number of partitions.
 */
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
