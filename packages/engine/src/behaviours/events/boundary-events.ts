/**
 * Continues after an element has terminated, at its interrupting boundary event or in its flow scope (spec 11 §11.5, spec 10
 * §3.5.2).
 */
import type { ElementContext } from '../../elements/element.js';
import { informScopeOfTermination, writeTerminated } from '../../elements/transitions.js';
import { isActive } from '../../state/element-instance.js';
import { activateTriggeredEvent } from './event-triggers.js';
import { isInterruptedByInstruction } from '../instances/runtime-instructions.js';

/**
 * Writes ELEMENT_TERMINATED, and activates the pending boundary event if the flow scope is still active and uninterrupted.
 * Otherwise it notifies the flow scope of the termination.
 */
export function terminateOrActivateBoundaryEvent(context: ElementContext): void {
  const { processing, value } = context;
  const flowScope = processing.state.elementInstances.get(value.flowScopeKey);
  const accepts = flowScope !== undefined && isActive(flowScope) && flowScope.interruptingElementId === '';
  const pending = accepts ? pendingBoundaryEvent(context) : undefined;
  writeTerminated(context);
  if (pending === undefined || isInterruptedByInstruction(processing.state, value.processInstanceKey)) {
    informScopeOfTermination(context);
  } else {
    activateTriggeredEvent(context, pending.event, pending.trigger);
  }
}

/** Returns the first triggered boundary event. It skips the triggers of event sub-processes that could not start. */
function pendingBoundaryEvent({ processing, process, key }: ElementContext) {
  for (const trigger of processing.state.instanceOf(key).eventScope.triggers) {
    const event = process.elementsById.get(trigger.targetElementId);
    if (event?.elementType === 'BOUNDARY_EVENT') return { event, trigger };
  }
  return undefined;
}
