/** `aimd`: additive increase while commands are fast, multiplicative decrease when one is slow (spec 15 §7). */
import { clamped, isUsed, type ConcurrencyLimit, type LatencySample } from './concurrency-limit.js';

export interface AimdSettings {
  /** Latency above which the limit falls. */
  readonly requestTimeoutMs: number;
  readonly initialLimit: number;
  readonly minLimit: number;
  readonly maxLimit: number;
  /** The factor by which the limit is reduced, in [0.5, 1). */
  readonly backoffRatio: number;
}

export class AimdLimit implements ConcurrencyLimit {
  #limit: number;

  constructor(private readonly settings: AimdSettings) {
    this.#limit = clamped(settings.initialLimit, settings.minLimit, settings.maxLimit);
  }

  get limit(): number {
    return this.#limit;
  }

  observe(sample: LatencySample): void {
    const { requestTimeoutMs, backoffRatio, minLimit, maxLimit } = this.settings;
    if (sample.latencyMs > requestTimeoutMs && !sample.hasSpareCapacity) {
      // Commands that are exempt from back-pressure can push the number in flight above the limit. A slow response is then not
      // caused by too high a limit, so the limit stays.
      if (sample.inFlight > this.#limit) return;
      this.#limit = clamped(Math.floor(this.#limit * backoffRatio), minLimit, maxLimit);
    } else if (isUsed(this.#limit, sample)) {
      this.#limit = clamped(this.#limit + 1, minLimit, maxLimit);
    }
  }
}
