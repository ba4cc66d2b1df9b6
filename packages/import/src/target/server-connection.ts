/** Sends the requests of an import. All of them are idempotent, so each is repeated through back-pressure, failovers and restarts. */
import type { SearchPage } from '@grevy/api';
import { backoffMs } from '@grevy/protocol/backoff';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { requestedPauseMs } from '@grevy/runtime/outgoing';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { isObject } from '../bundle/json-fields.js';
import { FIRST_RETRY_PAUSE_MS, MAX_RETRY_MS, MAX_RETRY_PAUSE_MS, SEARCH_PAGE_ITEMS } from '../limits.js';
import { type ImportTransport, NoResponseError, type TransportRequest } from './transport.js';

/** The server has responded with an error (RFC 9457). */
export class ServerError extends Error {
  override readonly name = 'ServerError';
  /** The pause that the server asks for. */
  readonly retryAfterMs: number | undefined;

  /** @param title the problem's title, such as `NOT_FOUND`, or undefined if the response does not come from the API */
  constructor(
    detail: string,
    readonly status: number,
    readonly title: string | undefined,
  ) {
    super(detail);
  }
}

/** Returns whether the server's read model is disabled. Such a server rejects all searches with 403. */
export function lacksReadModel(error: unknown): error is ServerError {
  return error instanceof ServerError && errorReasonOf(error.message)?.kind === 'NO_READ_MODEL';
}

/**
 * The statuses that are retried. 429 is not retried, because it means wrong passwords, and another attempt would prolong the
 * block.
 */
const TRANSIENT_STATUSES = [502, 503, 504];

export class ServerConnection {
  #hasResponded = false;

  /**
   * Creates a connection over a transport.
   * @param onRetry is called with the reason whenever a request is retried
   */
  constructor(
    readonly transport: ImportTransport,
    private readonly onRetry: (reason: string) => void = () => undefined,
  ) {}

  /**
   * Sends a request with retries, and returns the body of the successful response.
   * @throws ServerError if the server rejects it, or NoResponseError if it does not respond
   */
  async send(request: TransportRequest): Promise<Uint8Array> {
    const deadlineMs = this.transport.monotonicMs() + MAX_RETRY_MS;
    for (let retries = 0; ; retries++) {
      try {
        const { status, body, retryAfterMs } = await this.transport.send(request);
        this.#hasResponded = true;
        if (status >= 200 && status < 300) return body;
        throw Object.assign(errorOf(status, body), { retryAfterMs });
      } catch (error) {
        if (!this.#isTransient(error) || this.transport.monotonicMs() >= deadlineMs) throw error;
        this.onRetry(error.message);
        const pauseMs = backoffMs(retries, FIRST_RETRY_PAUSE_MS, MAX_RETRY_PAUSE_MS);
        await this.transport.pause(Math.max(pauseMs, requestedPauseMs(error)));
      }
    }
  }

  /**
   * Sends a JSON request. The response is not validated against `Result`. A string body is sent as it is, because it is already
   * JSON.
   */
  async json<Result>(
    method: TransportRequest['method'],
    path: string,
    body?: object | string,
  ): Promise<Result> {
    const text = typeof body === 'object' ? JSON.stringify(body) : body;
    const response = await this.send({ method, path, body: text });
    const json = tryParseJson(new TextDecoder().decode(response));
    if (json === undefined && response.length > 0) throw notOfTheApi(200);
    return json as Result;
  }

  /** All items of a search. */
  async search<Item>(path: string): Promise<readonly Item[]> {
    const found: Item[] = [];
    for (let after: string | undefined; ;) {
      const { items, page } = await this.json<SearchPage<Item>>('POST', path, {
        page: { limit: SEARCH_PAGE_ITEMS, after },
      });
      found.push(...items);
      if (items.length < SEARCH_PAGE_ITEMS || page.endCursor === null) return found;
      after = page.endCursor;
    }
  }

  /** Returns whether to retry. An address that has never responded is not retried, because it is most likely mistyped. */
  #isTransient(error: unknown): error is Error {
    if (error instanceof NoResponseError) return this.#hasResponded;
    return error instanceof ServerError && TRANSIENT_STATUSES.includes(error.status);
  }
}

function errorOf(status: number, body: Uint8Array): ServerError {
  const problem = tryParseJson(new TextDecoder().decode(body));
  const { title, detail } = isObject(problem) ? problem : {};
  const isProblem = typeof title === 'string' && typeof detail === 'string';
  return isProblem ? new ServerError(detail, status, title) : notOfTheApi(status);
}

function notOfTheApi(status: number): ServerError {
  return new ServerError(
    `The server responded with status ${status}, but not as the REST API does`,
    status,
    undefined,
  );
}
