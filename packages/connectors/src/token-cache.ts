/** Keeps tokens and other temporary credentials until shortly before they expire. */
import { createHash } from 'node:crypto';
import { jsonText } from './json.js';
import { MAX_CACHED_TOKENS, TOKEN_EXPIRY_MARGIN_MS } from './limits.js';
import { RecentCache } from './recent-cache.js';

export interface Fetched<T> {
  readonly value: T;
  readonly lifetimeMs: number;
}

export interface Cached<T> {
  readonly value: T;
  /** Drops the token, because its target has rejected it. */
  readonly forget: () => void;
}

interface Entry<T> {
  /** `renewAtMs` is on the monotonic clock. */
  token?: Promise<{ readonly value: T; readonly renewAtMs: number }>;
}

export class TokenCache<T> {
  readonly #entries = new RecentCache<string, Entry<T>>(MAX_CACHED_TOKENS);

  /** @param credentials all that is sent to get the token, so that only who knows the secret is given it */
  async get(credentials: unknown, fetch: () => Promise<Fetched<T>>): Promise<Cached<T>> {
    const key = createHash('sha256').update(jsonText(credentials)).digest('base64');
    const { value } = await validToken(
      this.#entries.get(key, () => ({})),
      fetch,
    );
    return { value, forget: () => this.#entries.delete(key) };
  }
}

/** Jobs that arrive together wait for one request. If that fails, it may be for a reason of its own job. */
async function validToken<T>(entry: Entry<T>, fetch: () => Promise<Fetched<T>>): Promise<{ value: T }> {
  const seen = entry.token;
  const kept = seen && (await seen.catch(() => undefined));
  if (kept !== undefined && performance.now() < kept.renewAtMs) return kept;
  const renewed = entry.token === seen ? undefined : await entry.token?.catch(() => undefined);
  if (renewed !== undefined) return renewed;
  const askedAtMs = performance.now();
  return (entry.token = fetch().then(({ value, lifetimeMs }) => ({
    value,
    renewAtMs: askedAtMs + lifetimeMs - TOKEN_EXPIRY_MARGIN_MS,
  })));
}
