/**
 * Groups the waiting jobs of each type by the reason why they wait. A job policy's limit applies to all partitions together, so
 * this runs after the results of all shards have been merged.
 */
import type { JobBacklog, JobType } from '@grevy/api';
import { type Access, governingJobPolicies } from '@grevy/protocol';
import { combined } from './merging/combined-rows.js';
import type { ListedJobPolicy } from './queries/job-policies.js';
import type { JobTypesQuery, OpenJobs } from './queries/job-types.js';
import { dateOf } from './queries/result-rows.js';
import type { ReadModel } from './read-model.js';

export type JobsWithBacklog = Omit<OpenJobs, 'backingOff' | 'byElement'> & Pick<JobType, 'backlog'>;

const NO_POLICY = { policy: null, isExhausted: false };

/** The number of further activations that one restriction of a policy (its pause, limit or rate) currently allows. */
interface Allowance extends ListedJobPolicy {
  readonly reason: JobBacklog['reason'];
  free: number;
}

/**
 * Returns the job types with their backlogs.
 * @param nowMs the current time of the clock that gives records their timestamps
 */
export async function jobTypesWithBacklog(
  readModel: Pick<ReadModel, 'ask'>,
  query: JobTypesQuery,
  access: Access,
  nowMs: number,
): Promise<readonly JobsWithBacklog[]> {
  const types = await readModel.ask('job-types', query, access);
  const jobTypes = types.filter(({ byElement }) => byElement !== undefined).map(({ type }) => type);
  const allowances = new Map<string, Allowance[]>(jobTypes.map((type) => [type, []]));
  for (const listed of jobTypes.length === 0 ? [] : await readModel.ask('job-policies', { jobTypes }, access))
    allowances.get(listed.jobType)?.push(...allowancesOf(listed, nowMs));
  return types.map(({ backingOff, byElement, ...jobs }) => {
    const activatable: readonly JobBacklog[] =
      byElement === undefined
        ? [
            {
              reason: 'WORKER',
              ...NO_POLICY,
              count: jobs.waiting - backingOff,
              oldestDate: jobs.oldestWaitingDate,
            },
          ]
        : restrictedBacklog(jobs.type, byElement, allowances.get(jobs.type) ?? []);
    const backoff: JobBacklog = { reason: 'BACKOFF', ...NO_POLICY, count: backingOff, oldestDate: null };
    return { ...jobs, backlog: [...activatable, backoff].filter(({ count }) => count > 0) };
  });
}

function* allowancesOf(listed: ListedJobPolicy, nowMs: number): Generator<Allowance> {
  const { paused, maxActive, rate } = listed.policy;
  // The restriction with the lowest `free` is reported as the reason why jobs wait. `-Infinity` makes a pause win even over a
  // limit that is exceeded.
  if (paused) yield { ...listed, reason: 'PAUSE', free: -Infinity };
  if (maxActive !== null) yield { ...listed, reason: 'LIMIT', free: maxActive };
  if (rate === null) return;
  const recent = listed.activations.filter(({ reportedMs }) => reportedMs + rate.periodMs > nowMs);
  yield {
    ...listed,
    reason: 'RATE',
    free: recent.reduce((free, { count }) => free - count, rate.activations),
  };
}

/**
 * Splits the waiting jobs of a type that has policies by the reason for which they wait. The activations that the policies still
 * allow go to the oldest jobs. Each remaining job counts for the strictest pause, limit or rate that applies to it.
 */
function restrictedBacklog(
  jobType: string,
  byElement: NonNullable<OpenJobs['byElement']>,
  allowances: readonly Allowance[],
): readonly JobBacklog[] {
  const groups = byElement
    .map((jobs) => ({ ...jobs, governing: governingJobPolicies(allowances, { ...jobs, jobType }) }))
    .sort((one, other) => (one.oldestMs ?? 0) - (other.oldestMs ?? 0));
  for (const { governing, activated } of groups)
    for (const allowance of governing) if (allowance.reason === 'LIMIT') allowance.free -= activated;
  const exhausted = new Set(allowances.filter(({ free }) => free <= 0));
  const holders = new Set<Allowance>();
  const shares = groups.map((group) => {
    const free = Math.min(...group.governing.map((each) => each.free));
    const ready = Math.max(0, Math.min(group.waiting, free));
    const holder = ready < group.waiting ? group.governing.find((each) => each.free === free) : undefined;
    if (holder !== undefined) holders.add(holder);
    for (const allowance of group.governing) allowance.free -= ready;
    return { ...group, ready, holder };
  });
  const parts = shares.map(({ governing, waiting, oldestMs, ready, holder }): readonly JobBacklog[] => {
    const oldestDate = dateOf(oldestMs);
    // If a policy holds back some of these jobs, omit the age of the oldest job that waits for a worker. That job may be old only
    // because of the policy, so its age would wrongly suggest that more workers are needed.
    const isQueued = governing.some((each) => holders.has(each));
    return [
      { reason: 'WORKER', ...NO_POLICY, count: ready, oldestDate: isQueued ? null : oldestDate },
      ...(holder
        ? [
            {
              reason: holder.reason,
              policy: holder.policy,
              isExhausted: exhausted.has(holder),
              count: waiting - ready,
              oldestDate,
            },
          ]
        : []),
    ];
  });
  return combined(
    parts,
    ({ reason, policy }) => JSON.stringify([reason, policy]),
    (older, newer) => ({
      ...older,
      count: older.count + newer.count,
      oldestDate: older.oldestDate ?? newer.oldestDate,
    }),
  );
}
