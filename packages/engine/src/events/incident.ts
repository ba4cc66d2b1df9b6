/** INCIDENT events (spec 10 §6, spec 13 §2.1 and §9). */
import { NO_CATCH_EVENT_FOUND, NO_KEY, VALUE_TYPES, type Key } from '@grevy/protocol';
import { withoutElementPaths } from '../state/element-paths.js';
import type { EngineState } from '../state/engine-state.js';
import { waitingStateOf } from '../state/suspended-elements.js';
import type { Applier } from './applier.js';
import { nextPolicyState } from './job-policy.js';
import { restartTaskListeners } from './user-task.js';

export const incidentCreated: Applier<'INCIDENT'> = (state, key, logged, createdMs) => {
  const value = withoutElementPaths(VALUE_TYPES.INCIDENT.value, logged);
  state.incidents.insert(key, { value, createdMs });
  const job = state.jobs.get(value.jobKey);
  // If the incident is about a job that is too large to be activated, the job is still ACTIVATABLE. It becomes FAILED so that it
  // waits for the resolution. Jobs with other incidents already have the right state.
  if (job?.state === 'ACTIVATABLE') state.jobs.put(value.jobKey, { ...job, state: 'FAILED' });
};

export const incidentResolved: Applier<'INCIDENT'> = (state, key, value) => {
  state.incidents.delete(key);
  if (value.jobKey === NO_KEY) restartListeners(state, value.elementInstanceKey);
  const job = state.jobs.get(value.jobKey);
  if (job === undefined) return;
  let jobValue = job.value;
  if (jobValue.elementId === NO_CATCH_EVENT_FOUND) {
    const element = state.elementInstances.get(jobValue.elementInstanceKey);
    if (element !== undefined) jobValue = { ...jobValue, elementId: element.value.elementId };
  }
  state.jobs.put(value.jobKey, {
    state: waitingStateOf(state, jobValue),
    backingOff: false,
    value: jobValue,
    policyState: nextPolicyState(state, value.jobKey, jobValue, 'resolution'),
  });
};

export const incidentMigrated: Applier<'INCIDENT'> = (state, key, logged) => {
  const value = withoutElementPaths(VALUE_TYPES.INCIDENT.value, logged);
  state.incidents.put(key, { ...state.incidents.getOrThrow(key), value });
};

/** Resets the listener counts, so that a failed activation or completion is repeated with all its listeners (spec 30 §5.2). */
function restartListeners(state: EngineState, elementInstanceKey: Key): void {
  restartTaskListeners(state, elementInstanceKey);
  const instance = state.elementInstances.get(elementInstanceKey);
  if (instance === undefined || instance.startedListeners === 0) return;
  state.elementInstances.put(instance.key, { ...instance, startedListeners: 0 });
}
