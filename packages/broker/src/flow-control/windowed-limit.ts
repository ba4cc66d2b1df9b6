/**
 * Adjusts a limit once per window of samples instead of once per sample. It uses the window's average latency and its highest
 * number of commands in flight.
 */
import { FLOW_WINDOW_MS, MIN_FLOW_WINDOW_SAMPLES } from '../limits.js';
import type { ConcurrencyLimit, LatencySample } from './concurrency-limit.js';

export class WindowedLimit implements ConcurrencyLimit {
  #endsAt: number | undefined;
  #samples = 0;
  #latencySumMs = 0;
  #mostInFlight = 0;

  constructor(private readonly inner: ConcurrencyLimit) {}

  get limit(): number {
    return this.inner.limit;
  }

  observe({ latencyMs, inFlight, atMs, hasSpareCapacity }: LatencySample): void {
    this.#endsAt ??= atMs + FLOW_WINDOW_MS;
    this.#samples += 1;
    this.#latencySumMs += latencyMs;
    this.#mostInFlight = Math.max(this.#mostInFlight, inFlight);
    if (atMs < this.#endsAt || this.#samples < MIN_FLOW_WINDOW_SAMPLES) return;
    this.inner.observe({
      latencyMs: this.#latencySumMs / this.#samples,
      inFlight: this.#mostInFlight,
      atMs,
      hasSpareCapacity,
    });
    this.#endsAt = atMs + FLOW_WINDOW_MS;
    this.#samples = 0;
    this.#latencySumMs = 0;
    this.#mostInFlight = 0;
  }
}
