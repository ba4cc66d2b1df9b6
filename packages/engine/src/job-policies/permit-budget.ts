/** Counts down the permits of this partition while jobs are chosen, before any of them is activated (spec 38 §3). */
import { governingJobPolicies, type JobPolicyValue, type JobValue, type Key } from '@grevy/protocol';
import { hasLimit, queueIdOf, scopeOfJob, unusedPermits, type JobPolicies } from '../state/job-policies.js';
import type { Job } from '../state/job.js';

export class PermitBudget {
  readonly #taken = new Map<Key, number>();
  readonly #policiesByType = new Map<string, readonly JobPolicyValue[]>();

  constructor(private readonly policies: JobPolicies) {}

  /**
   * Whether the job policies allow a job to be activated now. A job that was created before a policy restricted its type is not
   * yet in that type's queue, and cannot be activated until it has been added there.
   */
  admits({ value, policyState }: Job): boolean {
    if (!policyState.isQueued) return this.policies.queueOf(value)?.isRestricted !== true;
    return this.available(this.governing(value)) > 0;
  }

  governing(job: JobValue): readonly JobPolicyValue[] {
    const scope = scopeOfJob(job);
    const queueId = queueIdOf(scope);
    const ofType = this.#policiesByType.get(queueId) ?? this.policies.ofType(queueId);
    this.#policiesByType.set(queueId, ofType);
    return governingJobPolicies(ofType, scope);
  }

  /** Returns how many more activations all of the given policies allow. */
  available(policies: readonly JobPolicyValue[]): number {
    if (policies.some(({ paused }) => paused)) return 0;
    const permitsOf = ({ limitKey }: JobPolicyValue) =>
      unusedPermits(this.policies.accounts.getOrThrow(limitKey).balance) - (this.#taken.get(limitKey) ?? 0);
    return Math.min(...policies.filter(hasLimit).map(permitsOf));
  }

  take(policies: readonly JobPolicyValue[], count = 1): void {
    for (const { limitKey } of policies.filter(hasLimit))
      this.#taken.set(limitKey, (this.#taken.get(limitKey) ?? 0) + count);
  }
}
