/**
 * Which elements a client may activate directly: as start instruction of a new process instance, or by modifying a
 * running one (check 8 of spec 10 §3.1, check 4 of spec 11 §11.16.1).
 */
import type { ExecutableProcess, FlowNode, FlowScope, SequenceFlow } from '@grevy/bpmn';
import { BPMN_ELEMENT_TYPES, type BpmnElementType } from '@grevy/protocol';
import { invariant } from '../../failure.js';

const UNSUPPORTED_TYPES: ReadonlySet<BpmnElementType> = new Set([
  'START_EVENT',
  'SEQUENCE_FLOW',
  'BOUNDARY_EVENT',
  'UNSPECIFIED',
  'AD_HOC_SUB_PROCESS_INNER_INSTANCE',
]);

/** The supported element types, exactly as Zeebe 8.3 lists them in its rejections, because clients compare the text. */
export const ACTIVATABLE_TYPES = BPMN_ELEMENT_TYPES.filter(
  (type) => !UNSUPPORTED_TYPES.has(type) && type !== 'AD_HOC_SUB_PROCESS',
).join(', ');

export function hasActivatableType(element: FlowNode | SequenceFlow): element is FlowNode {
  return !UNSUPPORTED_TYPES.has(element.elementType);
}

/** Whether the element is a catch event behind an event-based gateway, which only that gateway can activate. */
export function isBehindEventBasedGateway(element: FlowNode | SequenceFlow): boolean {
  return element.elementType === 'INTERMEDIATE_CATCH_EVENT' && element.isBehindEventBasedGateway;
}

/** The scopes around an element, from the process inwards. */
export function flowScopesOf(element: FlowNode | SequenceFlow): readonly FlowScope[] {
  const scopes: FlowScope[] = [];
  let scope = element.flowScope;
  for (; scope.elementType !== 'PROCESS'; scope = scope.flowScope) scopes.unshift(scope);
  return [scope, ...scopes];
}

/** Returns the element that a validated instruction activates. */
export function activatedElement(process: ExecutableProcess, elementId: string): FlowNode {
  const element = process.elementsById.get(elementId);
  invariant(
    element !== undefined && element.elementType !== 'SEQUENCE_FLOW',
    `Expected element '${elementId}' to exist`,
  );
  return element;
}
