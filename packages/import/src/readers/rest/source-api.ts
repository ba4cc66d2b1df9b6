/** Reads from the REST API of a source. It can send nothing but searches and GET requests (spec 37 §2 C). */
import type { SearchPage } from '@grevy/api';
import { type Key, keyFromText, NO_KEY } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import {
  MAX_RATE_LIMIT_PAUSE_MS,
  MAX_RATE_LIMITED_ATTEMPTS,
  MAX_RETRY_PAUSE_MS,
  MAX_SEARCH_READINGS,
  SEARCH_PAGE_ITEMS,
} from '../../limits.js';
import { UnreadableSource } from '../../records/record-source.js';
import { type ServerConnection, ServerError } from '../../target/server-connection.js';

/** The statuses with which an older version rejects a route or a filter value that it does not have. */
const UNSUPPORTED_STATUSES = [400, 404, 405, 501];
const TOO_OLD = 'This reader needs Camunda 8.8 or later.';

class SourceResponseError extends UnreadableSource {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

interface Mismatch {
  readonly reason: string;
  /** Whether fewer items arrived than the lowest total that any page reported. */
  readonly lacksItems: boolean;
}

export class SourceApi {
  #hasSucceeded = false;

  /**
   * Creates a reader for the REST API of the installation that is being imported.
   * @param onMismatch called if a search returns a different number of items than its reported total. If it is omitted, a search
   * with too few items throws.
   */
  constructor(
    private readonly connection: ServerConnection,
    private readonly onMismatch?: (reason: string) => void,
  ) {}

  /** All pages of `POST /v2/<resource>/search`. */
  async *search<Item>(resource: string, filter?: object): AsyncGenerator<Item, void> {
    this.#report(yield* this.#pages<Item>(resource, filter));
  }

  /**
   * Yields the items of all pages of a search. If there are several pages, it continues until a page is empty. It cannot stop at
   * the reported total, because that total shrinks when an item that was already read stops matching the filter.
   */
  async *#pages<Item>(
    resource: string,
    filter: object | undefined,
  ): AsyncGenerator<Item, Mismatch | undefined> {
    let start: { readonly after?: string; readonly from?: number } = {};
    let [count, lowest, highest, isCapped, previous] = [0, Infinity, 0, false, ''];
    for (;;) {
      const request = { filter, page: { limit: SEARCH_PAGE_ITEMS, ...start } };
      const { items, page }: Partial<SearchPage<Item>> =
        (await this.searchOnce<Partial<SearchPage<Item>>>(resource, request)) ?? {};
      if (items === undefined || page === undefined)
        throw new UnreadableSource(`The search of ${resource} has not returned a page. ${TOO_OLD}`);
      if (items.length === 0 && count > 0) break;
      const ending = page.endCursor || JSON.stringify(items);
      if (ending === previous)
        throw new UnreadableSource(`The search of ${resource} has returned the same page again. ${TOO_OLD}`);
      previous = ending;
      yield* items;
      count += items.length;
      [lowest, highest] = [Math.min(lowest, page.totalItems), Math.max(highest, page.totalItems)];
      isCapped ||= page.hasMoreTotalItems;
      const hasAll = count === highest && !isCapped && items.length < SEARCH_PAGE_ITEMS;
      if (count === 0 || (hasAll && (count === items.length || !page.endCursor))) break;
      // Camunda 8.8 and 8.9 return authorizations without a cursor (camunda/camunda#48857).
      start = page.endCursor ? { after: page.endCursor } : { from: count };
    }
    if (isCapped ? count >= highest : count === lowest && count === highest) return undefined;
    const total = lowest === highest ? highest : `${lowest} to ${highest}`;
    return {
      lacksItems: count < lowest,
      reason: `The search of ${resource} has returned ${count} items, but reports a total of ${total}.`,
    };
  }

  #report(mismatch: Mismatch | undefined): void {
    if (mismatch === undefined) return;
    if (this.onMismatch !== undefined) this.onMismatch(mismatch.reason);
    else if (mismatch.lacksItems) throw new UnreadableSource(`${mismatch.reason} Run the command again.`);
  }

  /** Sends one search request. Parsing the response as JSON is safe, because its keys are strings and lose no digits. */
  searchOnce<Result>(resource: string, request: object): Promise<Result | undefined> {
    const path = `/${resource}/search`;
    return this.#send(`POST ${path}`, () => this.connection.json<Result | undefined>('POST', path, request));
  }

  /** Collects all items of a search, and restarts it if the items and the totals disagree. */
  async all<Item>(resource: string, filter?: object): Promise<Item[]> {
    for (let reading = 1; ; reading++) {
      const items: Item[] = [];
      const pages = this.#pages<Item>(resource, filter);
      let next = await pages.next();
      for (; next.done !== true; next = await pages.next()) items.push(next.value);
      if (next.value !== undefined && reading < MAX_SEARCH_READINGS) continue;
      this.#report(next.value);
      return items;
    }
  }

  /** Works like `all`, but returns undefined if the source's version does not support the search. */
  allIfSupported<Item>(resource: string, filter?: object): Promise<Item[] | undefined> {
    return unless(UNSUPPORTED_STATUSES, this.all<Item>(resource, filter));
  }

  get<Result>(path: string): Promise<Result> {
    return this.#send(`GET ${path}`, () => this.connection.json<Result>('GET', path));
  }

  /** Fetches an entity, or returns undefined if it does not exist. */
  find<Result>(path: string): Promise<Result | undefined> {
    return unless([404], this.get<Result | undefined>(path));
  }

  async file(path: string): Promise<Uint8Array | undefined> {
    const bytes = await unless(
      [404],
      this.#send(`GET ${path}`, () => this.connection.send({ method: 'GET', path })),
    );
    return bytes?.length === 0 ? undefined : bytes;
  }

  /**
   * Sends a request, and retries it on HTTP 429, because Camunda SaaS limits the request rate. If no request has succeeded yet, a
   * 429 is taken to mean too many wrong passwords, and is not retried.
   */
  async #send<Result>(name: string, send: () => Promise<Result>): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      try {
        const result = await send();
        this.#hasSucceeded = true;
        return result;
      } catch (error) {
        if (!(error instanceof ServerError)) throw error;
        const { status, message } = error;
        if (status !== 429 || !this.#hasSucceeded || attempt === MAX_RATE_LIMITED_ATTEMPTS) {
          const advice =
            (status === 401 || status === 403) && !message.includes('secondary storage')
              ? ' Give credentials that may read everything.'
              : '';
          throw new SourceResponseError(
            status,
            `The source has answered ${name} with ${status}: ${message.replace(/\.$/, '')}.${advice}`,
          );
        }
        await this.connection.transport.pause(
          Math.max(
            backoffMs(attempt - 1, MAX_RETRY_PAUSE_MS, MAX_RATE_LIMIT_PAUSE_MS),
            error.retryAfterMs ?? 0,
          ),
        );
      }
    }
  }
}

/** Awaits a request, and returns undefined if the source responds with one of the statuses. */
export async function unless<Result>(
  statuses: readonly number[],
  result: Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await result;
  } catch (error) {
    if (error instanceof SourceResponseError && statuses.includes(error.status)) return undefined;
    throw error;
  }
}

/** Parses a key from a response. Both null and a missing field, which older versions use instead, give NO_KEY. */
export function keyOf(text: string | null | undefined): Key {
  if (text === null || text === undefined) return NO_KEY;
  // Before 8.8, keys were numbers, of which `JSON.parse` has already lost digits.
  const key = typeof (text as unknown) === 'string' ? keyFromText(text) : undefined;
  if (key === undefined)
    throw new UnreadableSource(`The source has returned ${JSON.stringify(text)} for a key. ${TOO_OLD}`);
  return key;
}
