/**
 * What follows the termination of an element: the boundary event that interrupted it, or its flow scope
 * (spec 11 §11.5, spec 10 §3.5.2).
 */
import type { ElementContext } from '../../elements/element.js';
import { informScopeOfTermination, writeTerminated } from '../../elements/transitions.js';
import { isActive } from '../../state/element-instance.js';
import { activateTriggeredEvent } from './event-triggers.js';
import { isInterruptedByInstruction } from '../instances/runtime-instructions.js';

/** ELEMENT_TERMINATED, then the pending boundary event if its flow scope can still take it, else the flow scope goes on. */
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

/** Triggers of event sub-processes that could not start may wait before that of the boundary event. */
function pendingBoundaryEvent({ processing, process, key }: ElementContext) {
  for (const trigger of processing.state.instanceOf(key).eventScope.triggers) {
    const event = process.elementsById.get(trigger.targetElementId);
    if (event?.elementType === 'BOUNDARY_EVENT') return { event, trigger };
  }
  return undefined;
}
