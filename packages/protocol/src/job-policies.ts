/** Job policies as users define them, and the rules that decide which policies apply to a job (spec 38 §1). */
import {
  MAX_JOB_BACKOFF_FACTOR,
  MAX_JOB_POLICY_COUNT,
  MAX_JOB_POLICY_DURATION_MS,
  MAX_JOB_POLICY_ID_LENGTH,
} from './limits.js';
import { jobPolicy, type JobPolicyValue } from './values/job-policy.js';

/**
 * The four fields that identify a job policy. A policy may leave the process and the element empty. When the type describes a
 * job, all four are set.
 */
export type JobPolicyScope = Pick<JobPolicyValue, 'tenantId' | 'jobType' | 'bpmnProcessId' | 'elementId'>;

export interface JobPolicyDefinition {
  readonly jobType: string;
  /** Narrows the policy to all versions of one process. */
  readonly processDefinitionId?: string | undefined;
  /** Narrows the policy to one element of the process that `processDefinitionId` names. */
  readonly elementId?: string | undefined;
  /**
   * The retry backoff for job failures that specify none. By default the delay doubles with each failure, up to one hour or the
   * initial delay, whichever is longer.
   */
  readonly backoff?:
    | {
        readonly initialDelayMs: number;
        readonly factor?: number | undefined;
        readonly maxDelayMs?: number | undefined;
      }
    | undefined;
  /** An incident is raised when a job has timed out this many times. */
  readonly maxTimeouts?: number | undefined;
  /** Whether the activation of jobs is paused. If the field is omitted, a paused policy stays paused. */
  readonly paused?: boolean | undefined;
  /** The maximum number of jobs that may be activated at the same time in the whole cluster. */
  readonly maxActive?: number | undefined;
  /** The rate limit: the maximum number of activations in any period of `periodMs`, in the whole cluster. */
  readonly rate?: { readonly activations: number; readonly periodMs: number } | undefined;
}

const DEFAULT_BACKOFF_FACTOR = 2;
const DEFAULT_MAX_BACKOFF_MS = 3_600_000;

/**
 * Returns the policies that apply to a job, narrowest first. The narrowest policy that sets a backoff decides the backoff, and
 * likewise for `maxTimeouts`. The pauses and limits of all returned policies apply.
 */
export function governingJobPolicies<Policy extends JobPolicyScope>(
  policies: readonly Policy[],
  job: JobPolicyScope,
): readonly Policy[] {
  return policies
    .filter(
      ({ tenantId, jobType, bpmnProcessId, elementId }) =>
        (elementId === '' || elementId === job.elementId) &&
        (bpmnProcessId === '' || bpmnProcessId === job.bpmnProcessId) &&
        jobType === job.jobType &&
        tenantId === job.tenantId,
    )
    .sort(narrowestPolicyFirst);
}

export function narrowestPolicyFirst(one: JobPolicyScope, other: JobPolicyScope): number {
  const widthOf = ({ bpmnProcessId, elementId }: JobPolicyScope) =>
    Number(bpmnProcessId === '') + Number(elementId === '');
  return widthOf(one) - widthOf(other);
}

/** Returns an ID that is equal for two policies if and only if they have the same scope. */
export function jobPolicyId({ tenantId, jobType, bpmnProcessId, elementId }: JobPolicyScope): string {
  return JSON.stringify([tenantId, jobType, bpmnProcessId, elementId]);
}

/** Formats the scope of a policy for display: `charge`, `charge in order` or `charge in order/pay`. */
export function jobPolicyName({ jobType, bpmnProcessId, elementId }: JobPolicyScope): string {
  if (bpmnProcessId === '') return jobType;
  return `${jobType} in ${bpmnProcessId}${elementId === '' ? '' : `/${elementId}`}`;
}

/** Why the definition is invalid; undefined if it is valid. */
export function jobPolicyViolation(definition: JobPolicyDefinition): string | undefined {
  const { processDefinitionId, elementId, backoff, rate } = definition;
  for (const name of ['jobType', 'processDefinitionId', 'elementId'] as const) {
    // A blank process or element ID is rejected, because it would silently widen the policy to the whole job type.
    if (definition[name]?.trim() === '') return `Expected the ${name} of a job policy not to be blank`;
    if ((definition[name]?.length ?? 0) > MAX_JOB_POLICY_ID_LENGTH)
      return `Expected the ${name} of a job policy to have at most ${MAX_JOB_POLICY_ID_LENGTH} characters`;
  }
  if (elementId !== undefined && processDefinitionId === undefined)
    return 'Expected a job policy with an elementId to have a processDefinitionId';
  const factor = backoff?.factor ?? DEFAULT_BACKOFF_FACTOR;
  if (!(factor >= 1 && factor <= MAX_JOB_BACKOFF_FACTOR))
    return `Expected backoff.factor of a job policy to be from 1 to ${MAX_JOB_BACKOFF_FACTOR}, but it is ${factor}`;
  const ranges = [
    ['backoff.initialDelayMs', backoff?.initialDelayMs, 1, MAX_JOB_POLICY_DURATION_MS],
    ['backoff.maxDelayMs', backoff?.maxDelayMs, backoff?.initialDelayMs ?? 1, MAX_JOB_POLICY_DURATION_MS],
    ['maxTimeouts', definition.maxTimeouts, 1, MAX_JOB_POLICY_COUNT],
    ['maxActive', definition.maxActive, 1, MAX_JOB_POLICY_COUNT],
    ['rate.activations', rate?.activations, 1, MAX_JOB_POLICY_COUNT],
    ['rate.periodMs', rate?.periodMs, 1, MAX_JOB_POLICY_DURATION_MS],
  ] as const;
  for (const [name, given, min, max] of ranges) {
    if (given !== undefined && !(Number.isInteger(given) && given >= min && given <= max))
      return `Expected ${name} of a job policy to be an integer from ${min} to ${max}, but it is ${given}`;
  }
  return undefined;
}

/** Converts a valid definition to the record value of a job policy command. */
export function jobPolicyValue(definition: JobPolicyDefinition, tenantId: string): JobPolicyValue {
  const { jobType, processDefinitionId = '', elementId = '', backoff, paused, rate } = definition;
  return jobPolicy.create({
    tenantId,
    jobType,
    bpmnProcessId: processDefinitionId,
    elementId,
    ...(backoff && {
      initialBackoffMs: backoff.initialDelayMs,
      backoffFactorPercent: Math.round((backoff.factor ?? DEFAULT_BACKOFF_FACTOR) * 100),
      maxBackoffMs: backoff.maxDelayMs ?? Math.max(DEFAULT_MAX_BACKOFF_MS, backoff.initialDelayMs),
    }),
    maxTimeouts: definition.maxTimeouts ?? 0,
    paused: paused ?? false,
    keepsPause: paused === undefined,
    maxActive: definition.maxActive ?? 0,
    ...(rate && { rateActivations: rate.activations, ratePeriodMs: rate.periodMs }),
  });
}
