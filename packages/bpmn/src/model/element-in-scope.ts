/** Finds the element of an element instance. Its id alone is ambiguous, because a multi-instance activity is two elements. */
import type { ExecutableProcess, FlowNode } from './elements.js';

/**
 * Returns the flow node with this id. Inside a multi-instance body, the id means the inner activity.
 * @param scope the element of the instance's flow scope
 */
export function elementIn(
  process: ExecutableProcess,
  scope: ExecutableProcess | FlowNode,
  elementId: string,
): FlowNode | undefined {
  if (scope.elementType === 'MULTI_INSTANCE_BODY' && scope.id === elementId) return scope.innerActivity;
  const element = process.elementsById.get(elementId);
  return element?.elementType === 'SEQUENCE_FLOW' ? undefined : element;
}
