/**
 * Remembers, in memory only, the latest job activations that were counted against a rate limit. If such a job then reaches no
 * worker, its activation is subtracted from the count again (spec 38 §4).
 */
import type { JobPolicyValue, Key } from '@grevy/protocol';
import { MAX_REFUNDABLE_ACTIVATIONS } from '../limits.js';

interface CountedActivation {
  readonly timeMs: number;
  readonly limitKeys: readonly Key[];
}

export class RecentActivations {
  /** The counted activations by job key, oldest first. */
  readonly #byJob = new Map<Key, CountedActivation>();

  add(jobKey: Key, policies: readonly JobPolicyValue[], timeMs: number): void {
    const limitKeys = policies.filter((each) => each.rateActivations > 0).map((each) => each.limitKey);
    this.#byJob.delete(jobKey);
    if (limitKeys.length > 0) this.#byJob.set(jobKey, { timeMs, limitKeys });
    if (this.#byJob.size <= MAX_REFUNDABLE_ACTIVATIONS) return;
    const [oldest = jobKey] = this.#byJob.keys();
    this.#byJob.delete(oldest);
  }

  take(jobKey: Key): CountedActivation | undefined {
    const activation = this.#byJob.get(jobKey);
    this.#byJob.delete(jobKey);
    return activation;
  }
}
