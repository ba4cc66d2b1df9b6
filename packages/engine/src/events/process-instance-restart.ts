/** PROCESS_INSTANCE_RESTART events (spec 30 §7.6). */
import type { Applier } from './applier.js';

export const elementRestored: Applier<'PROCESS_INSTANCE_RESTART'> = (state, key, value) => {
  const { completedListeners: startedListeners, interruptingElementId, completions } = value;
  const instance = state.instanceOf(key);
  const eventScope =
    interruptingElementId === '' ? instance.eventScope : { ...instance.eventScope, interrupted: true };
  state.elementInstances.put(key, { ...instance, startedListeners, interruptingElementId, eventScope });
  if (completions.length > 0) state.taskCompletions.put(key, { completions });
};

export const lockRestored: Applier<'PROCESS_INSTANCE_RESTART'> = (
  state,
  key,
  { bpmnProcessId, correlationKey },
) => {
  state.messageStartEventSubscriptions.locks.put(key, {
    processInstanceKey: key,
    bpmnProcessId,
    correlationKey,
  });
};
