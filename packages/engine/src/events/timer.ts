/** TIMER events (spec 12 §12.11). */
import { instanceOfTimer } from '../state/timers.js';
import type { Applier } from './applier.js';

/** CREATED and MIGRATED: the record holds the whole timer. */
export const timerCreated: Applier<'TIMER'> = (state, key, value) => {
  state.timers.table.put(key, { key, value, isSuspended: state.suspensions.has(instanceOfTimer(value)) });
};

/** TRIGGERED and CANCELED: a repeating timer goes on as a new one. */
export const timerRemoved: Applier<'TIMER'> = (state, key) => {
  state.timers.table.delete(key);
};
