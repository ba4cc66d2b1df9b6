/** Orders the flow nodes of a scope for placement: each node after its predecessors, and one branch after the other. */
import type { XmlElement } from '@grevy/xml';
import { type Connection, isFlowNode, type ModelGraph } from './model-graph.js';

/** The sequence flows into a node, and the association that leads to a compensation handler. */
export function incomingOf(graph: ModelGraph, node: XmlElement): readonly Connection[] {
  return flowsAt(graph, node).filter(({ target }) => target === node);
}

export function successorsOf(graph: ModelGraph, node: XmlElement): readonly XmlElement[] {
  return flowsAt(graph, node).flatMap(({ source, target }) => (source === node ? [target] : []));
}

function flowsAt(graph: ModelGraph, node: XmlElement): readonly Connection[] {
  return graph
    .connectionsAt(node)
    .filter(
      ({ source, target }) => source.parent === target.parent && isFlowNode(source) && isFlowNode(target),
    );
}

/** The reverse postorder of a depth-first search, in which only the flows that close a loop lead backwards. */
export function flowOrder(graph: ModelGraph, scope: XmlElement): readonly XmlElement[] {
  const nodes = graph.childrenOf(scope).filter(isFlowNode);
  const sources = nodes.filter((node) => !graph.hosts.has(node) && incomingOf(graph, node).length === 0);
  const starts = sources.filter(({ localName }) => localName === 'startEvent');
  const visited = new Set<XmlElement>();
  const visit = (node: XmlElement) => {
    visited.add(node);
    return { node, pending: [...successorsOf(graph, node), ...graph.boundaryEventsOf(node)] };
  };
  return [...starts, ...sources, ...nodes].flatMap((first) => {
    if (visited.has(first) || graph.hosts.has(first)) return [];
    const finished: XmlElement[] = [];
    const path = [visit(first)];
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const next = top.pending.pop();
      if (next === undefined) {
        finished.push(top.node);
        path.pop();
      } else if (!visited.has(next)) {
        path.push(visit(next));
      }
    }
    return finished.reverse();
  });
}
