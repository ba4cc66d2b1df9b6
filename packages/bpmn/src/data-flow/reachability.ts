/** Finds the elements that no token can reach from a start event. */
import type {
  ExecutableProcess,
  FlowNode,
  FlowScope,
  ProcessElement,
  SequenceFlow,
} from '../model/elements.js';
import { Budget } from './budget.js';
import { isNeverTaken, overridingFlowOf } from './conditions/dead-flows.js';
import { followers } from './followers.js';

export interface Reachability {
  readonly reachable: readonly FlowNode[];
  /** The first element of each unreachable part of the process, with the reason. */
  readonly unreachable: readonly { readonly node: FlowNode; readonly reason: string }[];
}

/**
 * Finds the reachable and the unreachable nodes of a process.
 * @param budget limits the proofs that flows are never taken. A flow without such a proof is assumed to be taken.
 */
export function reachabilityOf(process: ExecutableProcess, budget = new Budget()): Reachability {
  const reachable = reachableNodes(process, (flow) => !isNeverTaken(flow, budget));
  const nodes = [...process.elementsById.values()]
    .filter((element) => element.elementType !== 'SEQUENCE_FLOW')
    .filter(({ elementType }) => elementType !== 'AD_HOC_SUB_PROCESS_INNER_INSTANCE');
  const others = nodes.filter((node) => !reachable.has(node));
  const first = others.filter((node) => isFirstBehind(node, (other) => reachable.has(other)));
  const unreachable = first.map((node) => ({ node, reason: whyUnreachable(node, budget) }));
  const explained = new Set([...first, ...followers(first, undefined, startedWithoutFlow)]);
  // The code above reports the element at which each unreachable part of the model begins. An unreachable loop has no such
  // beginning, because all its elements have an incoming flow. One of its elements is reported instead.
  for (const node of others) {
    if (explained.has(node) || node.incoming.length === 0 || node.outgoing.length === 0) continue;
    unreachable.push({ node, reason: 'no start event leads to it' });
    const isNew = (target: FlowNode): boolean => !explained.has(target);
    for (const next of followers([node], ({ target }) => isNew(target), startedWithoutFlow))
      explained.add(next);
  }
  return { reachable: nodes.filter((node) => reachable.has(node)), unreachable };
}

export function reachableNodes(
  process: ExecutableProcess,
  mayBeTaken?: (flow: SequenceFlow) => boolean,
): ReadonlySet<FlowNode> {
  const roots = [...process.startEvents, ...process.eventSubProcesses];
  return new Set([...roots, ...followers(roots, mayBeTaken, startedWithoutFlow)]);
}

/**
 * Whether a node comes directly after the set of nodes for which `isBefore` is true. The node's enclosing sub-process must be in
 * that set; for a boundary event, its activity must be. If the node has incoming flows, at least one of them must start in the
 * set.
 */
export function isFirstBehind(node: FlowNode, isBefore: (other: FlowNode) => boolean): boolean {
  const holder = 'attachedTo' in node ? node.attachedTo : drawnScopeOf(node);
  if (holder.elementType !== 'PROCESS' && !isBefore(holder)) return false;
  return node.incoming.length === 0 || node.incoming.some(({ source }) => isBefore(source));
}

export function startedWithoutFlow(node: FlowNode): readonly FlowNode[] {
  const compensations = 'boundaryEvents' in node ? node.compensations : [];
  return [
    ...('eventSubProcesses' in node ? node.eventSubProcesses : []),
    ...('activatableElements' in node ? node.activatableElements.values() : []),
    ...compensations.flatMap(({ boundaryEvent, handler }) => [boundaryEvent, handler]),
  ];
}

export function drawnScopeOf({ flowScope }: FlowNode): FlowScope {
  return flowScope.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' ? flowScope.flowScope : flowScope;
}

function whyUnreachable(node: FlowNode, budget: Budget): string {
  if (node.incoming.length === 0) return 'nothing leads to it';
  const conditions = conditionsBefore(node);
  if (conditions.length === 0) return 'the other flows of its gateway leave no case for it';
  const [winner] = node.incoming.flatMap((flow) => overridingFlowOf(flow, budget) ?? []);
  const reason =
    winner && `, because '${winner.id}' is later in the file, and wins where both conditions are true`;
  return `no values make its gateway choose ${conditions.join('; ')}${reason ?? ''}`;
}

export function conditionsBefore({ incoming }: FlowNode): readonly string[] {
  return incoming.flatMap(({ condition }) => condition?.text.trim() ?? []);
}

/**
 * Returns the element and its enclosing flow scopes, innermost first. A multi-instance body counts as the scope of its inner
 * activity.
 */
export function withFlowScopes(element: ProcessElement): readonly ProcessElement[] {
  const chain = [element];
  for (const each of chain) if ('flowScope' in each) chain.push(each.flowScope);
  return chain;
}
