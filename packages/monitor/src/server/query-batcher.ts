/**
 * Batches the queries that a page refreshes at the same time into one request, which is much cheaper for the server. The server
 * skips a slow query, so that it does not delay the rest, and that query is then sent on its own.
 */
import type { BatchedResponse } from '@grevy/api';
export interface Query {
  readonly method: string;
  /** The request's path, relative to `/v2`. */
  readonly path: string;
  /** The request's body as JSON text. */
  readonly body?: string;
}

const ASK_ALONE: BatchedResponse = { status: 202 };
const MAX_QUERIES = 50;

interface Waiting {
  readonly query: Query;
  readonly response: Promise<BatchedResponse>;
  readonly resolve: (response: BatchedResponse) => void;
}

/** Whether two queries are identical. Two components of a page may send the same query. */
function isSame(one: Query, other: Query): boolean {
  return one.path === other.path && one.method === other.method && one.body === other.body;
}

export class QueryBatcher {
  #waiting: Waiting[] = [];
  #isCollecting = false;

  constructor(private readonly send: (queries: readonly Query[]) => Promise<readonly BatchedResponse[]>) {}

  /** Whether a query that is sent now may be batched with other queries. */
  get isCollecting(): boolean {
    return this.#isCollecting;
  }

  /** Runs `work`. The queries that it sends before its first `await` may be batched. */
  collect<Result>(work: () => Result): Result {
    this.#isCollecting = true;
    try {
      return work();
    } finally {
      this.#isCollecting = false;
    }
  }

  ask(query: Query): Promise<BatchedResponse> {
    const same = this.#waiting.find((each) => isSame(each.query, query));
    if (same !== undefined) return same.response;
    const { promise: response, resolve } = Promise.withResolvers<BatchedResponse>();
    if (this.#waiting.push({ query, response, resolve }) === 1) setTimeout(() => void this.#sendAll());
    return response;
  }

  async #sendAll(): Promise<void> {
    const asked = this.#waiting.slice(0, MAX_QUERIES);
    for (const { resolve } of this.#waiting.slice(MAX_QUERIES)) resolve(ASK_ALONE);
    this.#waiting = [];
    // If the batch request fails, each query is sent on its own, which gives it the most precise error.
    const answers =
      asked.length === 1 ? [] : await this.send(asked.map(({ query }) => query)).catch(() => []);
    for (const [index, { resolve }] of asked.entries()) resolve(answers[index] ?? ASK_ALONE);
  }
}
