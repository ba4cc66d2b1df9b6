/**
 * Tracks the shortest latency, which is that of a command that did not queue. It is measured again periodically, because it may
 * rise permanently.
 */

/** Latencies below this are noise of the clock, in ms. */
const SMALLEST_LATENCY_MS = 0.01;

export class ShortestLatency {
  #shortestMs = Infinity;
  #samples = 0;

  constructor(private readonly samplesUntilReset: number) {}

  /** Records a latency sample, and returns the shortest latency. */
  observe(latencyMs: number): number {
    this.#samples += 1;
    if (this.#samples > this.samplesUntilReset) {
      this.#samples = 0;
      this.#shortestMs = Infinity;
    }
    this.#shortestMs = Math.max(SMALLEST_LATENCY_MS, Math.min(this.#shortestMs, latencyMs));
    return this.#shortestMs;
  }
}
