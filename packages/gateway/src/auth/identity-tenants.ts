/**
 * Looks up a caller's tenants at an Identity service, using the caller's token (spec 01 §7.3).
 * Invariants: at most one request per token is in flight. A result is cached for `TENANTS_MAX_AGE_MS`, and a failure for
 * `IDENTITY_RETRY_MS`. The cache is keyed by token digest, and evicts its oldest entries beyond `MAX_VERIFIED_TOKENS`.
 */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { fetchWithin } from '@grevy/runtime/outgoing';
import { BoundedMap } from '@grevy/runtime';
import {
  IDENTITY_RETRY_MS,
  MAX_ISSUER_RESPONSE_BYTES,
  MAX_VERIFIED_TOKENS,
  TENANTS_MAX_AGE_MS,
} from '../limits.js';
import { digestOf } from './verified-tokens.js';

interface Answer {
  readonly tenants: Promise<readonly string[]>;
  validUntilMs: number;
}

export class IdentityTenants {
  readonly #answers = new BoundedMap<string, Answer>(MAX_VERIFIED_TOKENS);
  readonly #url: string;

  /**
   * Creates the lookup of tenants.
   * @param baseUrl the address of the Identity service
   */
  constructor(
    baseUrl: string,
    private readonly timeoutMs: number,
    private readonly runtime: Runtime,
  ) {
    this.#url = `${baseUrl.replace(/\/$/, '')}/api/tenants/for-token`;
  }

  /** Returns the tenant ids of the bearer of a verified token. Rejects if the Identity service does not provide them. */
  ofBearer(token: string): Promise<readonly string[]> {
    const digest = digestOf(token);
    const known = this.#answers.get(digest);
    if (known !== undefined && this.runtime.monotonicMs() < known.validUntilMs) return known.tenants;
    const answer: Answer = { tenants: this.#ask(token), validUntilMs: Infinity };
    const holdsFor = (durationMs: number): void => {
      answer.validUntilMs = this.runtime.monotonicMs() + durationMs;
    };
    answer.tenants.then(
      () => holdsFor(TENANTS_MAX_AGE_MS),
      () => holdsFor(IDENTITY_RETRY_MS),
    );
    this.#answers.set(digest, answer);
    return answer.tenants;
  }

  async #ask(token: string): Promise<readonly string[]> {
    try {
      const response = await fetchWithin(MAX_ISSUER_RESPONSE_BYTES, this.#url, {
        headers: { authorization: `Bearer ${token}`, accept: 'application/json' },
        timeoutMs: this.timeoutMs,
        redirect: 'manual',
      });
      if (response.status !== 200) throw new Error(`it answered with status ${response.status}`);
      return tenantIdsOf(await response.json());
    } catch (cause) {
      throw new Error(`Cannot read tenants from ${this.#url}: ${messageOf(cause)}`, { cause });
    }
  }
}

/** Extracts the tenant ids from a response body, which lists either tenant objects or plain ids. */
function tenantIdsOf(body: unknown): readonly string[] {
  const ids: readonly unknown[] | undefined = Array.isArray(body) ? body.map(tenantIdOf) : undefined;
  if (ids?.every((id) => typeof id === 'string') === true) return ids;
  throw new Error('it answered no list of tenants');
}

function tenantIdOf(tenant: unknown): unknown {
  return typeof tenant === 'object' && tenant !== null ? Reflect.get(tenant, 'tenantId') : tenant;
}
