/** TIMER and SCHEDULE events (spec 12 §12.11). */
import { NO_KEY, type TimerValue } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { Applier } from './applier.js';

/** CREATED and MIGRATED: the record holds the whole timer. */
export const timerCreated: Applier<'TIMER'> = (state, key, value) => {
  state.timers.table.put(key, { key, value, isSuspended: isSuspended(state, value) });
};

/** Applies TRIGGERED and CANCELED, which both remove the timer. A repeating timer continues as a new timer. */
export const timerRemoved: Applier<'TIMER'> = (state, key) => {
  state.timers.table.delete(key);
};

/** Applies PAUSED and RESUMED, which suspend or resume the start timers of the latest version. */
export const scheduleChanged: Applier<'SCHEDULE'> = (state, _key, value) => {
  state.pausedSchedules.set(value, value.pausedElementIds);
  const latest = state.latestProcess(value.bpmnProcessId, value.tenantId);
  if (latest === undefined) return;
  for (const timer of [...state.timers.ofOwner(latest.value.processDefinitionKey)])
    state.timers.table.put(timer.key, { ...timer, isSuspended: isSuspended(state, timer.value) });
};

/**
 * Whether the timer's process instance is suspended or, for a start timer, whether its schedule is paused. Logs from before
 * feature level 8 have no paused schedules, so they replay as they always did.
 */
function isSuspended(state: EngineState, timer: TimerValue): boolean {
  if (timer.elementInstanceKey !== NO_KEY) return state.suspensions.has(timer.processInstanceKey);
  const definition = state.processDefinitions.get(timer.processDefinitionKey);
  return definition !== undefined && state.pausedSchedules.has(definition.value, timer.targetElementId);
}
