/**
 * Indexes the jobs that have a priority or a lease, have timed out, or are in a job queue (spec 36 §3, spec 38 §3). Queued jobs
 * are grouped by element, so that a poll can skip a whole element that a job policy blocks. Timed-out jobs are also grouped by
 * their number of timeouts, so that a poll can skip those on their last attempt (spec 38 §2). The activated jobs of a queue are
 * indexed too.
 */
import { activatableGroup, type Job } from './job.js';
import { GroupHeadsIndex, type GroupPlace } from './table/group-heads-index.js';

export function isRanked({ value, policyState }: Job): boolean {
  return value.priority !== 0 || value.leaseToken !== '' || policyState.isQueued || policyState.timeouts > 0;
}

/**
 * Returns the name under which the index groups a queue's activated jobs. It starts with a control character, which no tenant ID
 * does, so a poll for waiting jobs can never select this group.
 */
export function activatedGroup(queueId: string): string {
  return `\u0001${queueId}`;
}

function placeOf({ state, value, policyState }: Job): GroupPlace {
  const group = activatableGroup(value.type, value.tenantId);
  const lease = value.leaseToken === '' ? 'unleased' : 'leased';
  const { isQueued, timeouts } = policyState;
  return {
    group: state === 'ACTIVATED' ? activatedGroup(group) : group,
    subgroup:
      isQueued || timeouts > 0
        ? [lease, isQueued, timeouts, value.bpmnProcessId, value.elementId].join('\u0000')
        : lease,
    order: 0 - value.priority,
  };
}

function isIndexed(job: Job): boolean {
  return job.state === 'ACTIVATABLE' ? isRanked(job) : job.state === 'ACTIVATED' && job.policyState.isQueued;
}

function subgroupIdOf(job: Job): string {
  const { group, subgroup } = placeOf(job);
  return `${subgroup}\u0000${group}`;
}

export class RankedJobs extends GroupHeadsIndex<Job> {
  /**
   * Caches the number of jobs in each subgroup of a job queue, such as the jobs of one element. A subgroup is counted once, and
   * the number is then updated with every change.
   */
  readonly #sizes = new Map<string, number>();
  readonly #queueChanged: (queueId: string) => void;

  constructor(queueChanged: (queueId: string) => void) {
    super((job) => (isIndexed(job) ? placeOf(job) : undefined));
    this.#queueChanged = queueChanged;
  }

  /** Yields the keys of all jobs that are in the same subgroup of the index as this job. */
  subgroupOf(job: Job): Generator<number, void, undefined> {
    const { group, subgroup } = placeOf(job);
    return this.keysOf(group, subgroup);
  }

  sizeOfSubgroup(queuedJob: Job): number {
    const id = subgroupIdOf(queuedJob);
    const size = this.#sizes.get(id) ?? [...this.subgroupOf(queuedJob)].length;
    this.#sizes.set(id, size);
    return size;
  }

  override added(key: number, job: Job): void {
    super.added(key, job);
    if (job.policyState.isQueued) this.#count(job, 1);
  }

  override removed(key: number, job: Job): void {
    super.removed(key, job);
    if (job.policyState.isQueued) this.#count(job, -1);
  }

  #count(job: Job, change: number): void {
    if (!isIndexed(job)) return;
    this.#queueChanged(activatableGroup(job.value.type, job.value.tenantId));
    const id = subgroupIdOf(job);
    const size = this.#sizes.get(id);
    if (size === undefined || size + change === 0) this.#sizes.delete(id);
    else this.#sizes.set(id, size + change);
  }
}
