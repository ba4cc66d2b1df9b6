/** How often a job may time out (spec 38 §2). */
import type { JobPolicyValue, JobValue } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { Job } from '../state/job.js';

export function timeoutPolicyOf(state: EngineState, job: JobValue): JobPolicyValue | undefined {
  return state.jobPolicies.governing(job).find(({ maxTimeouts }) => maxTimeouts > 0);
}

/** Whether the job has timed out before, and its next timeout raises the incident. */
export function isOnLastAttempt(state: EngineState, { value, policyState: { timeouts } }: Job): boolean {
  return timeouts > 0 && timeouts + 1 >= (timeoutPolicyOf(state, value)?.maxTimeouts ?? Infinity);
}
