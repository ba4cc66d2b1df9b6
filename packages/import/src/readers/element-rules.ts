/** Rules about model elements that several readers share. */
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';

/**
 * Returns whether the element is activated by a message, a signal or a BPMN error. Such an element stores the variables of that
 * trigger until its activation finishes.
 */
export function holdsEventWhileActivating(element: ExecutableProcess | FlowNode): boolean {
  if (element.elementType === 'PROCESS')
    return element.startEvents.some((event) => event !== element.noneStartEvent);
  if (element.elementType === 'EVENT_SUB_PROCESS') return holdsEventWhileActivating(element.startEvent);
  const isActivatedByEvent =
    element.elementType === 'START_EVENT' ||
    element.elementType === 'BOUNDARY_EVENT' ||
    (element.elementType === 'INTERMEDIATE_CATCH_EVENT' && element.isBehindEventBasedGateway);
  return isActivatedByEvent && ['MESSAGE', 'SIGNAL', 'ERROR'].includes(element.eventType);
}
