/** JOB and JOB_BATCH events: the life of a job (the table of spec 13 §2.1). */
import {
  EMPTY_DOCUMENT,
  type KeptJobResult,
  type Key,
  NO_CATCH_EVENT_FOUND,
  NO_KEY,
  NO_SECRET_PLACES,
  VALUE_TYPES,
} from '@grevy/protocol';
import { InvariantError } from '../failure.js';
import { copyOf } from '../state/element-instance.js';
import type { EngineState } from '../state/engine-state.js';
import type { Job } from '../state/job.js';
import { waitingStateOf } from '../state/suspended-elements.js';
import type { Applier } from './applier.js';
import { nextPolicyState, usePermits } from './job-policy.js';
import { countTaskListener } from './user-task.js';

export const jobCreated: Applier<'JOB'> = (state, key, value) => {
  const policyState = nextPolicyState(state, key, value);
  state.jobs.insert(key, { state: waitingStateOf(state, value), backingOff: false, value, policyState });
  if (value.jobKind === 'TASK_LISTENER') countTaskListener(state, value.elementInstanceKey);
  const instance = state.elementInstances.get(value.elementInstanceKey);
  if (instance === undefined) return;
  const changed = copyOf(instance);
  changed.jobKey = key;
  if (value.jobKind === 'EXECUTION_LISTENER') changed.startedListeners += 1;
  state.elementInstances.put(instance.key, changed);
};

export const jobBatchActivated: Applier<'JOB_BATCH'> = (state, _key, { jobKeys, jobs }) => {
  jobKeys.forEach((key, index) => {
    const value = jobs[index];
    if (value === undefined) throw new InvariantError(`Expected the job batch to hold job ${key}`);
    put(state, key, { state: 'ACTIVATED', backingOff: false, value });
    usePermits(state, value);
  });
};

/** Applies COMPLETED and CANCELED, which both remove the job. */
export const jobRemoved: Applier<'JOB'> = (state, key, value) => {
  state.jobs.delete(key);
  if (state.userTasks.jobAttributes.size > 0) state.userTasks.jobAttributes.delete(key);
  const instance = state.elementInstances.get(value.elementInstanceKey);
  if (instance === undefined) return;
  const changed = copyOf(instance);
  changed.jobKey = NO_KEY;
  state.elementInstances.put(instance.key, changed);
};

export const jobTimedOut: Applier<'JOB'> = (state, key, value) => {
  const jobState = waitingStateOf(state, value);
  // A timeout while the process instance is suspended is not added to the job's count of timeouts, because below the feature
  // level GREVY_2_1 the worker cannot report a result during a suspension.
  put(
    state,
    key,
    { state: jobState, backingOff: false, value },
    jobState === 'SUSPENDED' ? undefined : 'timeout',
  );
};

/** YIELDED and RECURRED_AFTER_BACKOFF: the job can be handed out again. */
export const jobActivatable: Applier<'JOB'> = (state, key, value) => {
  put(state, key, { state: waitingStateOf(state, value), backingOff: false, value });
};

export const jobFailed: Applier<'JOB'> = (state, key, failed) => {
  // The reason describes this failure alone, so the job's later records must not repeat it.
  const value =
    failed.yieldReason === 'NONE' ? failed : VALUE_TYPES.JOB.value.with(failed, { yieldReason: 'NONE' });
  const backingOff = value.retries > 0 && value.retryBackoff > 0;
  const activatable = value.retries > 0 && !backingOff;
  const jobState = activatable ? waitingStateOf(state, value) : 'FAILED';
  put(state, key, { state: jobState, backingOff, value }, backingOff ? 'failure' : undefined);
};

/** RETRIES_UPDATED, TIMEOUT_UPDATED, PRIORITY_UPDATED and MIGRATED: the job stays in its state. */
export const jobUpdated: Applier<'JOB'> = (state, key, value) => {
  const job = state.jobs.get(key);
  if (job !== undefined) put(state, key, { ...job, value });
};

export const jobErrorThrown: Applier<'JOB'> = (state, key, value, timestampMs) => {
  if (value.elementId === NO_CATCH_EVENT_FOUND) {
    put(state, key, { state: 'ERROR_THROWN', backingOff: false, value });
  } else {
    jobRemoved(state, key, value, timestampMs);
  }
};

export function jobResultKept(kept: KeptJobResult): Applier<'JOB'> {
  return (state, key, value) => put(state, key, { state: kept, backingOff: false, value });
}

/** Stores a job without its variables, which appear only in records and are collected again for each activation. */
function put(
  state: EngineState,
  key: Key,
  job: Omit<Job, 'policyState'>,
  change?: 'failure' | 'timeout',
): void {
  const value =
    job.value.variables === EMPTY_DOCUMENT
      ? job.value
      : VALUE_TYPES.JOB.value.with(job.value, { variables: EMPTY_DOCUMENT, secretPlaces: NO_SECRET_PLACES });
  const policyState = nextPolicyState(state, key, value, change);
  state.jobs.put(key, { state: job.state, backingOff: job.backingOff, value, policyState });
}
