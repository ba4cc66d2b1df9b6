/** Describes job policies and their effect on a waiting job, in the same way for the monitor and the command line. */
import type { JobPolicy } from './grevy/job-policies.js';
import type { JobType } from './grevy/jobs.js';

export type PolicyScope = Pick<JobPolicy, 'tenantId' | 'jobType' | 'processDefinitionId' | 'elementId'>;

const UNITS = [
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
] as const;

export function hasSameScope(one: PolicyScope, other: PolicyScope): boolean {
  return (['tenantId', 'jobType', 'processDefinitionId', 'elementId'] as const).every(
    (name) => one[name] === other[name],
  );
}

/** Formats a policy's name as the audit log does: `charge`, `charge in order` or `charge in order/pay`. */
export function formatPolicyName({ jobType, processDefinitionId, elementId }: PolicyScope): string {
  if (processDefinitionId === null) return jobType;
  return `${jobType} in ${processDefinitionId}${elementId === null ? '' : `/${elementId}`}`;
}

/** Formats a duration without rounding, in the form that the command line and the settings accept. */
export function formatPolicyDuration(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, each]) => ms % each === 0) ?? ['ms', 1];
  return `${ms / unitMs}${unit}`;
}

/** Formats a policy's settings, as in `paused, at most 5 active`. The result is empty if none of the fields is set. */
export function formatPolicy({ paused, maxActive, rate, backoff, maxTimeouts }: Partial<JobPolicy>): string {
  const time = formatPolicyDuration;
  return [
    paused && 'paused',
    maxActive && `at most ${maxActive} active`,
    rate && `at most ${rate.activations} per ${time(rate.periodMs)}`,
    backoff &&
      `backoff ${time(backoff.initialDelayMs)} × ${backoff.factor} up to ${time(backoff.maxDelayMs)}`,
    maxTimeouts && `incident after ${maxTimeouts} timeout${maxTimeouts === 1 ? '' : 's'}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Names a policy with the given settings, as in `job policy ‘charge’ (at most 5 active)`. */
function citePolicy(policy: JobPolicy, fields: Partial<JobPolicy>): string {
  return `job policy ‘${formatPolicyName(policy)}’ (${formatPolicy(fields)})`;
}

/** Describes each policy that gives a job a concurrency limit or a rate limit, whether or not that limit is reached. */
export function citeLimits(governing: readonly JobPolicy[] = []): readonly string[] {
  return governing
    .filter(({ maxActive, rate }) => maxActive !== null || rate !== null)
    .map((policy) => citePolicy(policy, { maxActive: policy.maxActive, rate: policy.rate }));
}

/** Describes the policy that sets a job's backoff when the worker gives none, or returns undefined if no policy does. */
export function citeBackoffPolicy(governing: readonly JobPolicy[] | undefined): string | undefined {
  const policy = governing?.find(({ backoff }) => backoff !== null);
  return policy && citePolicy(policy, { backoff: policy.backoff });
}

/**
 * Describes the job policy whose pause, limit or rate keeps an activatable job waiting. Returns undefined if no policy holds the
 * job back.
 * @param governing the policies that apply to the job
 */
export function citeHoldingPolicy(
  governing: readonly JobPolicy[] | undefined,
  status: JobType | undefined,
): string | undefined {
  if (governing === undefined) return undefined;
  const paused = governing.find((policy) => policy.paused);
  if (paused !== undefined) return citePolicy(paused, { paused: true });
  for (const { reason, policy, isExhausted } of status?.backlog ?? []) {
    if (
      policy === null ||
      !isExhausted ||
      reason === 'PAUSE' ||
      !governing.some((each) => hasSameScope(each, policy))
    )
      continue;
    return citePolicy(policy, reason === 'RATE' ? { rate: policy.rate } : { maxActive: policy.maxActive });
  }
  return undefined;
}

const REASON_WORDS = {
  PAUSE: 'paused',
  LIMIT: 'held by a limit',
  RATE: 'held by a rate',
  BACKOFF: 'backing off',
} as const;

/**
 * Formats the reasons for a backlog, as in `95 held by a limit, 2 backing off`. The result is empty if all jobs wait for a
 * worker.
 */
export function formatBacklog({ backlog = [] }: Partial<JobType>): string {
  return Object.entries(REASON_WORDS)
    .flatMap(([reason, words]) => {
      const count = backlog.reduce((sum, jobs) => sum + (jobs.reason === reason ? jobs.count : 0), 0);
      return count === 0 ? [] : [`${count.toLocaleString('en')} ${words}`];
    })
    .join(', ');
}

/** Returns the fields that an edit of a policy replaces. A policy that does not exist has none of them. */
export function limitsOf({
  backoff = null,
  maxTimeouts = null,
  maxActive = null,
  rate = null,
}: Partial<JobPolicy> = {}) {
  return { backoff, maxTimeouts, maxActive, rate };
}
