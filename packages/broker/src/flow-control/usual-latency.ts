/** The latency that commands usually have: an average in which old samples fade. */

/** If the average exceeds the current latency by this factor, the load has dropped, and the average decays faster. */
const RECOVERED_RATIO = 2;
const RECOVERY_FACTOR = 0.95;

export class UsualLatency {
  #usualMs: number | undefined;
  readonly #weight: number;

  constructor(samples: number) {
    this.#weight = 2 / (samples + 1);
  }

  /** Records a latency sample, and returns the average latency. */
  observe(latencyMs: number): number {
    const before = this.#usualMs ?? latencyMs;
    const averaged = before + (latencyMs - before) * this.#weight;
    this.#usualMs = averaged > latencyMs * RECOVERED_RATIO ? averaged * RECOVERY_FACTOR : averaged;
    return this.#usualMs;
  }
}
