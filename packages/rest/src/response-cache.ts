/**
 * Shares one response among identical requests, because many people view the same page and all of them reload it at every event.
 *
 * Invariant: no client gets a response that is older than the last event it has received, so a page's last response shows the
 * last change.
 */
import type { Runtime } from '@grevy/protocol';
import type { RestResponse, EncodedText } from './response.js';
import type { ChangeNotifications } from './change-notifications.js';
import { encodedJson } from './http/responses.js';
import { MAX_CACHED_REQUEST_LENGTH, RESPONSE_CACHE_MS } from './limits.js';

interface Kept {
  readonly response: Promise<EncodedText | undefined>;
  /** The sequence number of the latest change notification when this response was requested. */
  readonly event: number;
  /** Aborts the query when all callers that wait for the response have disconnected. */
  readonly wanted: AbortController;
  callers: number;
}

export class ResponseCache {
  readonly #kept = new Map<string, Kept>();

  constructor(
    private readonly notifications: ChangeNotifications,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Returns a cached response, or computes a new one by calling `answered`.
   * @param query the cache key, which is equal for callers who get the same response
   * @param heard the number of the last change notification that the caller has received; older responses are not used
   * @param gone a signal that aborts when this caller disconnects
   */
  to(
    query: string,
    heard: number,
    answered: (allGone: AbortSignal | undefined) => Promise<RestResponse>,
    gone?: AbortSignal,
  ): Promise<EncodedText | undefined> {
    const encoded = (signal: AbortSignal | undefined) =>
      answered(signal).then((response) => response && encodedJson(response));
    if (query.length > MAX_CACHED_REQUEST_LENGTH || gone?.aborted === true) return encoded(gone);
    const known = this.#kept.get(query);
    const isUsable = known !== undefined && known.event >= heard && !known.wanted.signal.aborted;
    const kept = isUsable ? known : this.#keep(query, encoded);
    kept.callers += 1;
    const leave = (): void => {
      kept.callers -= 1;
      if (kept.callers === 0) kept.wanted.abort();
    };
    gone?.addEventListener('abort', leave);
    return kept.response.finally(() => gone?.removeEventListener('abort', leave));
  }

  #keep(query: string, encoded: (signal: AbortSignal) => Kept['response']): Kept {
    const wanted = new AbortController();
    const kept: Kept = {
      response: encoded(wanted.signal),
      event: this.notifications.lastEvent,
      wanted,
      callers: 0,
    };
    const forget = (): void => {
      if (this.#kept.get(query) === kept) this.#kept.delete(query);
    };
    this.#kept.set(query, kept);
    this.runtime.after(RESPONSE_CACHE_MS, forget);
    kept.response.catch(forget);
    return kept;
  }
}
