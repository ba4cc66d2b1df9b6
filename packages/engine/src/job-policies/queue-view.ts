/**
 * A point-in-time view of a job queue, used to build the reports to a job policy's coordinator (spec 38 §3, §4). The view counts
 * the current jobs each time, so commands that end, suspend or migrate a job need no bookkeeping for the policy.
 */
import type { JobPolicyValue, PermitBalance } from '@grevy/protocol';
import { MAX_UNUSED_PERMITS } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { hasLimit, queueIdOf, unusedPermits, type JobQueue } from '../state/job-policies.js';
import type { Job } from '../state/job.js';
import { activatedGroup } from '../state/ranked-jobs.js';
import type { WorkerScope } from '../state/recent-polls.js';
import { PermitBudget } from './permit-budget.js';
import { isOnLastAttempt } from './timeouts.js';

/** A number of jobs that have the same policies. The policies are listed narrowest first. */
interface JobCount {
  readonly policies: readonly JobPolicyValue[];
  readonly count: number;
}

export class QueueView {
  /**
   * The job policies of this queue that set a limit, the one with the narrowest scope first. The list is empty until all existing
   * jobs have been added to the queue.
   */
  readonly limits: readonly JobPolicyValue[];
  readonly #state: EngineState;
  readonly #id: string;
  #counts: { readonly waiting: readonly JobCount[]; readonly active: readonly JobCount[] } | undefined;

  constructor(
    state: EngineState,
    private readonly queue: JobQueue,
    private readonly nowMs: number,
  ) {
    this.#state = state;
    this.#id = queueIdOf(queue);
    this.limits = queue.isFilled ? state.jobPolicies.ofType(this.#id).filter(hasLimit) : [];
  }

  /**
   * Whether the queue can be closed, because it is unrestricted and has no jobs. Activated jobs count too, because they may
   * return to the queue.
   */
  get canClose(): boolean {
    const groups = [this.#id, activatedGroup(this.#id)];
    return (
      this.queue.isFilled &&
      !this.queue.isRestricted &&
      groups.every((each) => this.#heads(each).length === 0)
    );
  }

  /**
   * Returns this partition's report to the coordinator of a job policy, or undefined if there is nothing new. A permit allows one
   * job activation, and the report gives back the permits that this partition does not need.
   */
  reportOf(policy: JobPolicyValue, isForced = false): PermitBalance | undefined {
    const { balance, owesReport } = this.#state.jobPolicies.accounts.getOrThrow(policy.limitKey);
    const { waiting, active } = (this.#counts ??= {
      waiting: this.#countWaiting(),
      active: this.#countActive(),
    });
    const activeJobs = active.reduce(
      (sum, each) => sum + (each.policies.includes(policy) ? each.count : 0),
      0,
    );
    const demand = Math.min(
      this.#demandFor(policy, waiting),
      Math.max((policy.maxActive || Infinity) - activeJobs, 0),
      policy.rateActivations || Infinity,
      MAX_UNUSED_PERMITS,
    );
    const returned = Math.max(unusedPermits(balance) - demand, 0);
    const hasChanged = returned > 0 || activeJobs !== balance.activeJobs || demand !== balance.demand;
    if (!hasChanged && !owesReport && !isForced) return undefined;
    return { ...balance, settled: balance.settled + returned, activeJobs, demand };
  }

  /**
   * Counts the waiting jobs for which this partition should request activation permits from the policy. A job counts only if it
   * can already get its permits from all narrower policies. Acquiring permits in this fixed order keeps two partitions from
   * deadlocking.
   */
  #demandFor(policy: JobPolicyValue, waiting: readonly JobCount[]): number {
    const budget = new PermitBudget(this.#state.jobPolicies);
    let demand = 0;
    for (const { policies, count } of waiting) {
      if (!policies.includes(policy) || policies.some(({ paused }) => paused)) continue;
      const narrower = policies.slice(0, policies.indexOf(policy));
      const ready = Math.min(count, budget.available(narrower));
      budget.take(narrower, ready);
      demand += ready;
    }
    return demand;
  }

  /**
   * Counts the waiting jobs that a recently seen worker could activate. If no worker has polled recently, all waiting jobs count,
   * so that permits to activate them are ready when the first poll arrives.
   */
  #countWaiting(): readonly JobCount[] {
    if (this.#state.imports.isOnHold) return [];
    const workers = this.#state.jobPolicies.recentPolls.of(this.#id, this.nowMs);
    const heads = this.#heads(this.#id).filter(
      (head) => workers.length === 0 || workers.some((worker) => canTake(this.#state, worker, head)),
    );
    return this.#counted(heads.filter((head) => !this.#areAllBanned(head)));
  }

  #countActive(): readonly JobCount[] {
    const state = this.#state;
    const counts = this.#counted(this.#heads(activatedGroup(this.#id)));
    // The job of a banned instance never times out, so it would count as active for ever. Subtract it once its deadline has
    // passed.
    for (const key of state.bannedInstances.size === 0 ? [] : state.jobDeadlines.dueKeys(this.nowMs - 1)) {
      const { value } = state.jobs.getOrThrow(key);
      if (state.isBanned(value.processInstanceKey))
        counts.push({ policies: state.jobPolicies.governing(value), count: -1 });
    }
    return counts;
  }

  #counted(heads: readonly Job[]): JobCount[] {
    const { activatableJobs, jobPolicies } = this.#state;
    const budget = new PermitBudget(jobPolicies);
    return heads.map((head) => ({
      policies: budget.governing(head.value),
      count: activatableJobs.ranked.sizeOfSubgroup(head),
    }));
  }

  #heads(group: string): readonly Job[] {
    return this.#state.activatableJobs.headsOf(group).filter(({ policyState }) => policyState.isQueued);
  }

  #areAllBanned(head: Job): boolean {
    const state = this.#state;
    for (const key of state.activatableJobs.ranked.subgroupOf(head))
      if (!state.isBanned(state.jobs.getOrThrow(key).value.processInstanceKey)) return false;
    return true;
  }
}

function canTake(state: EngineState, worker: WorkerScope, job: Job): boolean {
  return (
    worker.processIds?.includes(job.value.bpmnProcessId) !== false &&
    (job.value.leaseToken === '' || worker.withLease) &&
    !(worker.skipsLastAttempts && isOnLastAttempt(state, job))
  );
}
