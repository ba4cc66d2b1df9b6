/** The attempts of one call: whether its retry policy allows another one, and when. */
import type { Runtime } from '@grevy/protocol';
import { GatewayError } from './gateway-error.js';
import { isKeyedStartRetryable, isRetryable, type RetryPolicy } from './retry-policy.js';

/**
 * Whether a request may safely reach the gateway twice. `keyed start` is the start of an instance with an idempotency key, which
 * has its own retry rules.
 */
export type Repeatability = boolean | 'keyed start';

/**
 * The status codes with which the gateway refuses a request without executing it. Such a refusal does not tell whether an earlier
 * attempt of the same request took effect.
 */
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
    /** How long after the first attempt a request may still be resent if the server may already have received it. */
    private readonly repeatWindowMs = Infinity,
  ) {
    this.#startedMs = runtime.monotonicMs();
  }

  /** The number of attempts that have been made or scheduled, including the first. */
  get attempts(): number {
    return this.#attempts;
  }

  get elapsedMs(): number {
    return this.runtime.monotonicMs() - this.#startedMs;
  }

  /** Returns the delay before the next attempt, in ms, or undefined if the call must not be retried. */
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

  /**
   * Returns the error to report for the whole call. If an earlier attempt may have taken effect, the error says so, even if the
   * last attempt had no effect.
   */
  failureAfter(last: GatewayError): GatewayError {
    const earlier = this.#uncertain;
    if (earlier === undefined || !(last.isUnsent || TURNED_AWAY.has(last.code))) return last;
    // Programs take RESOURCE_EXHAUSTED to mean that the call had no effect. An earlier attempt may have had one, so that
    // attempt's status code is reported instead.
    const code = last.code === 'RESOURCE_EXHAUSTED' ? earlier.code : last.code;
    const description = `${last.description} (an earlier attempt may have taken effect, and ended with ${earlier.code}: ${earlier.description})`;
    return new GatewayError(last.call, code, description, last.details, false, { cause: last });
  }
}
