/** The attempts of one call: whether its retry policy allows another one, and when. */
import type { Runtime } from '@grevy/protocol';
import type { GatewayError } from './gateway-error.js';
import { isKeyedStartRetryable, isRetryable, type RetryPolicy } from './retry-policy.js';

/** Whether a request may reach the gateway twice. */
export type Repeatability = boolean | 'keyed start';

export class Retries {
  readonly #startedMs: number;
  #attempts = 1;
  #delayMs = 0;
  #mayHaveArrived = false;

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
    this.#mayHaveArrived ||= !isRetryable(error, false);
    if (this.#mayHaveArrived && this.elapsedMs + this.#delayMs >= this.repeatWindowMs) return undefined;
    this.#attempts += 1;
    return this.#delayMs;
  }
}
