/** Finds the paths that lead to a joining gateway (spec 30 §2.1). */
import { append } from '../grouping.js';
import type { FlowNode, ProcessElement, SequenceFlow } from './elements.js';

/** For each node, the incoming flows of the gateway that a token there can reach without passing through the gateway. */
export function reachableFlows(
  gateway: FlowNode,
  elements: readonly ProcessElement[],
): ReadonlyMap<FlowNode, readonly SequenceFlow[]> {
  const linkThrows = linkThrowsByTarget(elements);
  const reachable = new Map<FlowNode, SequenceFlow[]>();
  for (const flow of gateway.incoming) {
    // Iterating a set also visits the items that are added meanwhile, each only once, so the search terminates on cycles.
    const upstream = new Set([flow.source]);
    for (const node of upstream) {
      append(reachable, node, flow);
      if (node === gateway) continue;
      for (const { source } of node.incoming) upstream.add(source);
      for (const linkThrow of linkThrows.get(node) ?? []) upstream.add(linkThrow);
      if (node.elementType === 'BOUNDARY_EVENT') upstream.add(node.attachedTo);
    }
  }
  return reachable;
}

function linkThrowsByTarget(elements: readonly ProcessElement[]): ReadonlyMap<FlowNode, readonly FlowNode[]> {
  const linkThrows = new Map<FlowNode, FlowNode[]>();
  for (const element of elements) {
    if (element.elementType === 'INTERMEDIATE_THROW_EVENT' && element.event.type === 'LINK') {
      append(linkThrows, element.event.target, element);
    }
  }
  return linkThrows;
}
