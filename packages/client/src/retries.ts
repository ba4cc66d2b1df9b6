/** The attempts of one call: whether its retry policy allows another one, and when. */
import type { Runtime } from '@grevy/protocol';
import { GatewayError } from './gateway-error.js';
import { isKeyedStartRetryable, isRetryable, type RetryPolicy } from './retry-policy.js';

/** Whether a request may reach the gateway twice. */
export type Repeatability = boolean | 'keyed start';

/** With these codes, the gateway has not looked at what an earlier attempt has done. */
const TURNED_AWAY: ReadonlySet<string> = new Set([
  'RESOURCE_EXHAUSTED',
  'UNAUTHENTICATED',
  'PERMISSION_DENIED',
]);

export class Retries {
  readonly #startedMs: number;
  #attempts = 1;
  #delayMs = 0;
  /** The latest failure of a retried attempt that may have taken effect. */
  #uncertain: GatewayError | undefined;

  constructor(
    private readonly policy: RetryPolicy,
    private readonly repeatability: Repeatability,
    private readonly runtime: Runtime,
    /** A request that may have arrived is not sent again later than this after the first attempt. */
    private readonly repeatWindowMs = Infinity,
  ) {
    this.#startedMs = runtime.monotonicMs();
  }

  /** That were made or allowed, the first one included. */
  get attempts(): number {
    return this.#attempts;
  }

  get elapsedMs(): number {
    return this.runtime.monotonicMs() - this.#startedMs;
  }

  /** The pause before the next attempt, in ms; undefined when there is none. */
  delayAfter(error: GatewayError): number | undefined {
    const { backoff, maxAttempts, maxTotalMs } = this.policy;
    const { repeatability } = this;
    if (!(repeatability === 'keyed start' ? isKeyedStartRetryable(error) : isRetryable(error, repeatability)))
      return undefined;
    this.#delayMs = backoff(this.#delayMs);
    if (this.#attempts >= maxAttempts || this.elapsedMs + this.#delayMs > maxTotalMs) return undefined;
    const uncertain = isRetryable(error, false) ? this.#uncertain : error;
    if (uncertain !== undefined && this.elapsedMs + this.#delayMs >= this.repeatWindowMs) return undefined;
    this.#uncertain = uncertain;
    this.#attempts += 1;
    return this.#delayMs;
  }

  /** Returns the error of the whole call. That error must not say "no effect" if an earlier attempt may have had one. */
  failureAfter(last: GatewayError): GatewayError {
    const earlier = this.#uncertain;
    if (earlier === undefined || !(last.isUnsent || TURNED_AWAY.has(last.code))) return last;
    // Programs take RESOURCE_EXHAUSTED as a promise that nothing has happened.
    const code = last.code === 'RESOURCE_EXHAUSTED' ? earlier.code : last.code;
    const description = `${last.description} (an earlier attempt may have taken effect, and ended with ${earlier.code}: ${earlier.description})`;
    return new GatewayError(last.call, code, description, last.details, false, { cause: last });
  }
}
