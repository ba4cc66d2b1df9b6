/** PROCESS_INSTANCE_SUSPENSION events (spec 36 §2, ADR 221). */
import type { Key } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { elementsWithin } from '../state/suspended-elements.js';
import type { Applier } from './applier.js';
import { nextPolicyState } from './job-policy.js';

type SuspensionApplier = Applier<'PROCESS_INSTANCE_SUSPENSION'>;

/**
 * Suspends a process instance. Its jobs and timers are marked as suspended, so that workers cannot activate the jobs and the
 * timers do not fire. This single event does that for all of them, however large the instance is.
 */
export const instanceSuspended: SuspensionApplier = (state, key, value, suspendedMs) => {
  const { actor, includesCalledInstances } = value;
  state.suspensions.table.put(key, { suspendedMs, actor, includesCalledInstances, changedConditionKeys: [] });
  for (const element of elementsWithin(state, key)) {
    const job = state.jobs.get(element.jobKey);
    if (job?.state === 'ACTIVATABLE') state.jobs.put(element.jobKey, { ...job, state: 'SUSPENDED' });
    markTimers(state, element.key, true);
  }
};

/**
 * Resumes a process instance and its timers. Each job is resumed separately by a JOB_RELEASED event, because pushing a job to a
 * worker's stream requires a log record for that job.
 */
export const instanceResumed: SuspensionApplier = (state, key) => {
  state.suspensions.table.delete(key);
  for (const element of elementsWithin(state, key)) markTimers(state, element.key, false);
};

export const commandDeferred: SuspensionApplier = (state, key, value) => {
  state.suspensions.deferredCommands.put(key, value);
};

export const commandReleased: SuspensionApplier = (state, key) => {
  state.suspensions.deferredCommands.delete(key);
};

export const conditionsDeferred: SuspensionApplier = ({ suspensions }, key, { subscriptionKeys }) => {
  const suspension = suspensions.table.getOrThrow(key);
  const changedConditionKeys = [...suspension.changedConditionKeys, ...subscriptionKeys];
  suspensions.table.put(key, { ...suspension, changedConditionKeys });
};

export const jobReleased: SuspensionApplier = (state, key) => {
  const job = state.jobs.getOrThrow(key);
  state.jobs.put(key, { ...job, state: 'ACTIVATABLE', policyState: nextPolicyState(state, key, job.value) });
};

function markTimers({ timers }: EngineState, elementInstanceKey: Key, isSuspended: boolean): void {
  for (const timer of timers.ofOwner(elementInstanceKey))
    timers.table.put(timer.key, { ...timer, isSuspended });
}
