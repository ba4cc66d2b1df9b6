/**
 * Builds a graph of the paths that tokens can take through a process, ignoring conditions. It shows the order of the elements,
 * and which of them can have tokens at the same time. One graph covers all flow scopes, with no path from one scope to another.
 */
import type { ExecutableProcess, FlowNode, SequenceFlow } from '@grevy/bpmn';
import { flowScopesOf } from '../../../behaviours/tokens/activatable-elements.js';
import { MAX_TOKEN_GRAPH_ENTRIES } from '../../../limits.js';
import { addConcurrency } from './concurrency.js';
import { closure, isSideEvent, type Spend, type TokenNode } from './token-node.js';

export type TokenGraph = ReadonlyMap<string, TokenNode>;

const GRAPHS = new WeakMap<ExecutableProcess, TokenGraph | undefined>();

/** Returns the cached token graph of a process, or undefined if it has too many parallel branches or loops. */
export function tokenGraphOf(process: ExecutableProcess): TokenGraph | undefined {
  if (!GRAPHS.has(process)) GRAPHS.set(process, buildGraph(process));
  return GRAPHS.get(process);
}

/** Whether two processes have the same elements and the same paths between them, so that their graphs are equal. */
export function haveSamePaths(one: ExecutableProcess, other: ExecutableProcess): boolean {
  const shapeOf = (element: FlowNode | SequenceFlow) =>
    [
      element.elementType,
      element.eventType,
      isStep(element),
      'interrupting' in element && element.interrupting,
      element.flowScope.elementType === 'PROCESS' ? '' : element.flowScope.id,
      ...successorsOf(element)
        .map(({ id }) => id)
        .sort(),
    ].join();
  return (
    one.elementsById.size === other.elementsById.size &&
    one.elementsById.values().every((element) => {
      const counterpart = other.elementsById.get(element.id);
      return counterpart !== undefined && shapeOf(counterpart) === shapeOf(element);
    })
  );
}

function buildGraph({ elementsById }: ExecutableProcess): TokenGraph | undefined {
  const graph = new Map([...elementsById].map(([id, element]) => [id, nodeOf(element)]));
  const nodes = [...graph.values()];
  for (const node of nodes) {
    const { element } = node;
    for (const next of successorsOf(element).flatMap(({ id }) => graph.get(id) ?? [])) {
      node.next.push(next);
      next.previous.push(node);
    }
    const scopes = new Set(flowScopesOf(element).flatMap(({ id }) => graph.get(id) ?? []));
    for (const holder of [node, ...scopes]) {
      if (isStep(element)) holder.stepIds.push(element.id);
      if (throwsOutwards(element)) holder.mayEndScope = true;
    }
  }
  const sideEvents = nodes.filter(isSideEvent);
  for (const node of closure(sideEvents, 'next')) node.isRepeatable = true;
  let entries = 0;
  const spend: Spend = (more) => (entries += more) <= MAX_TOKEN_GRAPH_ENTRIES;
  addOrder(nodes, spend);
  addConcurrency(nodes, new Set(sideEvents), spend);
  return spend(0) ? graph : undefined;
}

function nodeOf(element: FlowNode | SequenceFlow): TokenNode {
  const { id, elementType, eventType } = element;
  const isInclusive = elementType === 'INCLUSIVE_GATEWAY' && element.join !== undefined;
  return {
    id,
    element,
    next: [],
    previous: [],
    later: [],
    earlier: [],
    concurrent: new Set(),
    stepIds: [],
    gateway:
      elementType === 'PARALLEL_GATEWAY' ? 'parallelGateway' : isInclusive ? 'inclusiveGateway' : undefined,
    mayEndScope: eventType === 'TERMINATE',
    awaitsOutsideEvent:
      ['INTERMEDIATE_CATCH_EVENT', 'RECEIVE_TASK'].includes(elementType) &&
      ['MESSAGE', 'SIGNAL', 'CONDITIONAL'].includes(eventType),
    isRepeatable: false,
  };
}

function successorsOf(element: FlowNode | SequenceFlow): readonly (FlowNode | SequenceFlow)[] {
  if (element.elementType === 'SEQUENCE_FLOW') return [element.target];
  if (element.elementType === 'INTERMEDIATE_THROW_EVENT' && element.event.type === 'LINK')
    return [element.event.target];
  return [...element.outgoing, ...('boundaryEvents' in element ? element.boundaryEvents : [])];
}

/** Whether the element is a step, which means that it does work or waits, so that it matters how often it runs. */
export function isStep(element: FlowNode | SequenceFlow): boolean {
  if (element.elementType === 'MULTI_INSTANCE_BODY') return isStep(element.innerActivity);
  if (/^(INTERMEDIATE_\w+|END)_EVENT$/.test(element.elementType))
    return !['NONE', 'LINK', 'TERMINATE'].includes(element.eventType);
  return 'implementation' in element
    ? element.elementType !== 'AD_HOC_SUB_PROCESS'
    : element.elementType === 'RECEIVE_TASK' || element.elementType === 'CALL_ACTIVITY';
}

function throwsOutwards({ elementType, eventType }: FlowNode | SequenceFlow): boolean {
  return (
    (elementType === 'END_EVENT' || elementType === 'INTERMEDIATE_THROW_EVENT') &&
    ['ERROR', 'ESCALATION', 'SIGNAL'].includes(eventType)
  );
}

function addOrder(nodes: readonly TokenNode[], spend: Spend): void {
  const waysBack = waysBackOf(nodes);
  const link = (node: TokenNode, later: TokenNode): void => {
    node.later.push(later);
    later.earlier.push(node);
  };
  for (const node of nodes)
    for (const next of node.next) if (waysBack.get(next)?.has(node) !== true) link(node, next);
  for (const [head, tails] of waysBack) {
    const body = new Set([head, ...tails]);
    for (const node of body) if (node !== head) for (const previous of node.previous) body.add(previous);
    const exits = [...body].flatMap(({ next }) => next.filter((each) => !body.has(each)));
    if (!spend(body.size + tails.size * exits.length)) return;
    for (const tail of tails) for (const exit of exits) link(tail, exit);
  }
}

/** Maps the first node of each loop to the nodes that lead back to it. These are the back edges of a depth-first search. */
function waysBackOf(nodes: readonly TokenNode[]): ReadonlyMap<TokenNode, ReadonlySet<TokenNode>> {
  const waysBack = new Map<TokenNode, Set<TokenNode>>();
  const isOnPath = new Map<TokenNode, boolean>();
  const path: { node: TokenNode; rest: Iterator<TokenNode, undefined> }[] = [];
  const enter = (node: TokenNode): void => {
    isOnPath.set(node, true);
    path.push({ node, rest: node.next.values() });
  };
  for (const start of nodes.filter(({ previous }) => previous.length === 0)) {
    enter(start);
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const next = top.rest.next().value;
      if (next === undefined) {
        isOnPath.set(top.node, false);
        path.pop();
      } else if (!isOnPath.has(next)) enter(next);
      else if (isOnPath.get(next) === true)
        waysBack.set(next, (waysBack.get(next) ?? new Set()).add(top.node));
    }
  }
  return waysBack;
}
