/** Requests to the issuer of tokens. After a failure none is sent for a moment, so that a flood of calls is no flood there. */
import type { Runtime } from '@grevy/protocol';
import { fetchWithin } from '@grevy/runtime/memory';
import { ISSUER_RETRY_MS, ISSUER_TIMEOUT_MS, MAX_ISSUER_RESPONSE_BYTES } from '../limits.js';

export class IssuerFetch {
  #failure: { readonly error: unknown; readonly atMs: number } | undefined;

  constructor(private readonly runtime: Runtime) {}

  /** Rejects if the issuer does not answer with 200 and JSON, with the error of the last attempt if that was just now. */
  async json(url: string): Promise<unknown> {
    if (this.#failure !== undefined && this.runtime.monotonicMs() - this.#failure.atMs < ISSUER_RETRY_MS) {
      throw this.#failure.error;
    }
    try {
      const response = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, url, {
        signal: AbortSignal.timeout(ISSUER_TIMEOUT_MS),
        redirect: 'error',
        headers: { accept: 'application/json, application/jwk-set+json' },
      });
      if (response.status !== 200) throw new Error(`${url} answered with status ${response.status}`);
      const document: unknown = await response.json();
      this.#failure = undefined;
      return document;
    } catch (cause) {
      const error = new Error(`Cannot read ${url}: ${reasonOf(cause)}`, { cause });
      this.#failure = { error, atMs: this.runtime.monotonicMs() };
      throw error;
    }
  }
}

/** `fetch failed` says nothing; the reason is one level below. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? error.cause.message : error.message;
}
