/** An element or a sequence flow, as a place that a token passes. */
import type { FlowNode, SequenceFlow } from '@grevy/bpmn';
import type { GraphNode } from '@grevy/bpmn/document';

export interface TokenNode extends GraphNode {
  readonly element: FlowNode | SequenceFlow;
  readonly next: TokenNode[];
  readonly previous: TokenNode[];
  /**
   * `later` and `earlier` are the node's successors and predecessors in an acyclic version of the graph. In that version, an edge
   * that leads back to the start of a loop is replaced by edges to the loop's exits.
   */
  readonly later: TokenNode[];
  readonly earlier: TokenNode[];
  /**
   * The nodes that can have a token at the same time as this node. Tokens that coexist only because one event was triggered twice
   * do not count.
   */
  readonly concurrent: Set<TokenNode>;
  /** The ids of the steps that run when a token reaches this node: the node's own element, or all steps inside that element. */
  readonly stepIds: string[];
  mayEndScope: boolean;
  /** Whether any number of tokens may arrive at this node, because a non-interrupting boundary event leads to it. */
  isRepeatable: boolean;
}

/** Returns the start nodes and all nodes that are reachable from them along the given edges. */
export function closure(
  start: Iterable<TokenNode>,
  edges: 'next' | 'later' | 'earlier',
): ReadonlySet<TokenNode> {
  const nodes = new Set(start);
  for (const node of nodes) for (const each of node[edges]) nodes.add(each);
  return nodes;
}

/**
 * Returns the outgoing flows that a node may take together. Exclusive and event-based gateways take only one, so they have none.
 */
export function forkedFlowsOf({ element: { elementType }, next }: TokenNode): readonly TokenNode[] {
  if (elementType === 'EXCLUSIVE_GATEWAY' || elementType === 'EVENT_BASED_GATEWAY') return [];
  return next.filter(({ element }) => element.elementType === 'SEQUENCE_FLOW');
}

/** Whether the node is a non-interrupting boundary event, whose path runs beside its activity. */
export function isSideEvent({ element }: TokenNode): boolean {
  return element.elementType === 'BOUNDARY_EVENT' && !element.interrupting;
}

/** Charges newly created entries to the size limit of the token conflict analysis. Returns false once the limit is exceeded. */
export type Spend = (entries: number) => boolean;
