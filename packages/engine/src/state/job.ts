/** A job and its state (spec 13 §2.1). Variables are never stored with a job. */
import { KEPT_JOB_RESULTS, VALUE_TYPES } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_1, type Infer } from '@grevy/protocol/schema';

/**
 * A SUSPENDED job would be activatable if its process instance were not suspended. A job with a kept result is neither handed out
 * nor timed out (ADR 221).
 */
const JOB_STATES = [
  'ACTIVATABLE',
  'ACTIVATED',
  'FAILED',
  'ERROR_THROWN',
  'SUSPENDED',
  ...KEPT_JOB_RESULTS,
] as const;
export type JobState = (typeof JOB_STATES)[number];

const jobPolicyState = object((field) => ({
  /** Whether the job has been added to the queue from which jobs of its type are dispatched under a job policy (spec 38 §3). */
  isQueued: field.boolean(false),
  /**
   * The number of the job's failures and, in the next field, of its timeouts. They are counted only while a job policy needs
   * them. Resolving an incident resets both counts.
   */
  failures: field.int(0),
  timeouts: field.int(0),
}));
export type JobPolicyState = Infer<typeof jobPolicyState>;

export const NO_POLICY_STATE: JobPolicyState = jobPolicyState.create({});

export const job = object((field) => ({
  state: field.enumeration(JOB_STATES),
  /** Whether the job has failed with retries left and a backoff. It becomes activatable again at `value.recurringTime`. */
  backingOff: field.boolean(false),
  value: field.object(VALUE_TYPES.JOB.value),
  policyState: field.object(jobPolicyState, NO_POLICY_STATE, STORED_ONLY_SINCE_1_1),
}));
export type Job = Infer<typeof job>;

/** Whether a worker has finished the job during a suspension. A kept failure does not count, as another attempt follows. */
export function isFinished(job: Job | undefined): boolean {
  return job?.state === 'COMPLETION_KEPT' || job?.state === 'ERROR_KEPT';
}

/** Returns the index key under which the activatable jobs of one job type and tenant are grouped. */
export function activatableGroup(type: string, tenantId: string): string {
  return `${tenantId}\u0000${type}`;
}
