/** TIMER events (spec 12 §12.11). */
import { NO_KEY } from '@grevy/protocol';
import type { Applier } from './applier.js';

/** CREATED and MIGRATED: the record holds the whole timer. */
export const timerCreated: Applier<'TIMER'> = (state, key, value) => {
  // A repeated start timer names the instance that it has started last, but does not wait for that instance.
  const isSuspended = value.elementInstanceKey !== NO_KEY && state.suspensions.has(value.processInstanceKey);
  state.timers.table.put(key, { key, value, isSuspended });
};

/** TRIGGERED and CANCELED: a repeating timer goes on as a new one. */
export const timerRemoved: Applier<'TIMER'> = (state, key) => {
  state.timers.table.delete(key);
};
