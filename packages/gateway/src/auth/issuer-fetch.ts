/** Sends requests to the token issuer. It pauses briefly after a failure, so that a flood of calls does not flood the issuer. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { fetchWithin } from '@grevy/runtime/outgoing';
import { ISSUER_RETRY_MS, ISSUER_TIMEOUT_MS, MAX_ISSUER_RESPONSE_BYTES } from '../limits.js';

export class IssuerFetch {
  #failure: { readonly error: unknown; readonly atMs: number } | undefined;

  constructor(private readonly runtime: Runtime) {}

  /**
   * Fetches a JSON document, and rejects unless the status is 200. For `ISSUER_RETRY_MS` after a failure, it rejects with the
   * same error without a request.
   */
  async json(url: string): Promise<unknown> {
    if (this.#failure !== undefined && this.runtime.monotonicMs() - this.#failure.atMs < ISSUER_RETRY_MS) {
      throw this.#failure.error;
    }
    try {
      const response = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, url, {
        timeoutMs: ISSUER_TIMEOUT_MS,
        redirect: 'manual',
        headers: { accept: 'application/json, application/jwk-set+json' },
      });
      if (response.status !== 200) throw new Error(`${url} answered with status ${response.status}`);
      const document: unknown = await response.json();
      this.#failure = undefined;
      return document;
    } catch (cause) {
      const error = new Error(`Cannot read ${url}: ${messageOf(cause)}`, { cause });
      this.#failure = { error, atMs: this.runtime.monotonicMs() };
      throw error;
    }
  }
}
