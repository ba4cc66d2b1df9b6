/** Finds the elements that lack an outgoing sequence flow, and the branches that lack a condition. */
import type { FlowNode } from '../../model/elements.js';
import type { DataFlow } from '../data-flow.js';
import { reachableNodes } from '../reachability.js';
import type { Mistake } from './mistake.js';

export function* forgottenFlows({ models }: DataFlow): Generator<Mistake> {
  const reachable = new Set(models.processes.flatMap((process) => [...reachableNodes(process)]));
  const nodes = models.elements.flatMap(({ element, file, xml }) => {
    if (element.elementType === 'PROCESS' || element.elementType === 'SEQUENCE_FLOW') return [];
    return { node: 'loop' in element.flowScope ? element.flowScope : element, place: { file, xml } };
  });
  for (const { node, place } of nodes) {
    if (node.elementType !== 'EXCLUSIVE_GATEWAY' || node.outgoing.length < 2) continue;
    for (const { id } of node.outgoing.filter((flow) => flow.condition === undefined && !flow.isDefault)) {
      const message = `The flow '${id}' is never taken, because it has no condition and is not the default flow. A deployment overlooks this, because the gateway lacks <outgoing> elements.`;
      yield { kind: 'missing-flow', place, message };
    }
  }
  for (const members of Map.groupBy(nodes, ({ node }) => node.flowScope).values()) {
    // Skip a scope with unreachable elements. Its missing flow is already reported through the unreachable target.
    if (members.some(({ node }) => !reachable.has(node))) continue;
    const hasEndEvent = members.some(({ node }) => node.elementType === 'END_EVENT');
    for (const { node, place } of members) {
      const message =
        hasEndEvent && isDeadEnd(node)
          ? 'This element has no outgoing sequence flow, so its path ends here without an end event. Is a flow missing?'
          : missingBranch(node);
      if (message !== undefined) yield { kind: 'missing-flow', place, message };
    }
  }
}

/**
 * Whether a node lacks an outgoing sequence flow, in a scope that has end events. In such a scope, BPMN requires every path to
 * finish at an end event. Compensation events, nodes without an incoming flow, and link events need no outgoing flow.
 */
function isDeadEnd({ outgoing, incoming, elementType, eventType }: FlowNode): boolean {
  if (outgoing.length > 0 || elementType === 'END_EVENT') return false;
  if (elementType === 'BOUNDARY_EVENT') return eventType !== 'COMPENSATION';
  return elementType === 'START_EVENT' || (incoming.length > 0 && eventType !== 'LINK');
}

function missingBranch(node: FlowNode): string | undefined {
  const [only, second] = node.outgoing;
  if (!('defaultFlow' in node) || only === undefined || second !== undefined) return undefined;
  if (only === node.defaultFlow)
    return node.incoming.length === 1
      ? 'This gateway has only its default flow, so it decides nothing. Is a flow missing?'
      : undefined;
  return (
    only.condition &&
    `This gateway has only the outgoing flow '${only.id}', so it raises an incident when that flow's condition is false. Is a flow missing?`
  );
}
