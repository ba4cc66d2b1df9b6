/**
 * Caches the results of the queries that metrics and problems need, until an instance, a definition or a job policy changes. These
 * queries count every open job or incident, so a large backlog would otherwise keep an idle server busy.
 */
import type { Request } from '../requests/request.js';

export class PeriodicResults {
  readonly #results = new Map<string, Promise<unknown>>();

  /**
   * Returns the cached result, or reads it. The promise is cached before the read begins, so a change during the read invalidates
   * the result too.
   */
  resultOf(request: Request, read: () => Promise<unknown>): Promise<unknown> {
    const id = JSON.stringify(request);
    const result = this.#results.getOrInsertComputed(id, read);
    result.catch(() => this.#results.delete(id));
    return result;
  }

  clear(): void {
    if (this.#results.size > 0) this.#results.clear();
  }
}
