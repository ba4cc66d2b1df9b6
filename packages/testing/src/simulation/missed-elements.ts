/** Tells the elements that no token can reach from those that a simulation has merely not reached. */
import type { ExecutableProcess, FlowNode, FlowScope } from '@grevy/bpmn';
import { isNeverTaken } from './dead-flows.js';
import type { Finding, NotReached } from './finding.js';
import { followers } from './followers.js';

export interface MissedElements {
  readonly unreachable: readonly Finding[];
  readonly notReached: readonly NotReached[];
}

/** Only the elements at which the paths end: what lies behind them is not listed. */
export function missedElements(
  process: ExecutableProcess,
  isReached: (id: string) => boolean,
): MissedElements {
  const roots = [...process.startEvents, ...process.eventSubProcesses];
  const reachable = new Set([
    ...roots,
    ...followers(roots, (flow) => !isNeverTaken(flow), startedWithoutFlow),
  ]);
  const nodes = [...process.elementsById.values()]
    .filter((element) => element.elementType !== 'SEQUENCE_FLOW')
    .filter(({ id, elementType }) => elementType !== 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' && !isReached(id));
  const isFirstBehind = (node: FlowNode, isBefore: (other: FlowNode) => boolean): boolean => {
    const holder = 'attachedTo' in node ? node.attachedTo : drawnScopeOf(node);
    if (holder.elementType !== 'PROCESS' && !isBefore(holder)) return false;
    return node.incoming.length === 0 || node.incoming.some(({ source }) => isBefore(source));
  };
  const { id: processId } = process;
  return {
    unreachable: nodes
      .filter((node) => !reachable.has(node) && isFirstBehind(node, (other) => reachable.has(other)))
      .map((node) => ({
        kind: 'never-reached',
        processId,
        elementIds: [node.id],
        message: `No path comes to '${node.id}': ${whyUnreachable(node)}.`,
        seed: undefined,
        steps: [],
      })),
    notReached: nodes
      .filter((node) => reachable.has(node) && isFirstBehind(node, ({ id }) => isReached(id)))
      .map((node) => ({ processId, elementId: node.id, conditions: conditionsBefore(node) })),
  };
}

function startedWithoutFlow(node: FlowNode): readonly FlowNode[] {
  const compensations = 'boundaryEvents' in node ? node.compensations : [];
  return [
    ...('eventSubProcesses' in node ? node.eventSubProcesses : []),
    ...('activatableElements' in node ? node.activatableElements.values() : []),
    ...compensations.flatMap(({ boundaryEvent, handler }) => [boundaryEvent, handler]),
  ];
}

function drawnScopeOf({ flowScope }: FlowNode): FlowScope {
  return flowScope.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' ? flowScope.flowScope : flowScope;
}

function whyUnreachable(node: FlowNode): string {
  if (node.incoming.length === 0) return 'nothing leads to it';
  const conditions = conditionsBefore(node);
  return conditions.length === 0
    ? 'the other flows of its gateway leave no case for it'
    : `no values make its gateway choose ${conditions.join('; ')}`;
}

function conditionsBefore({ incoming }: FlowNode): readonly string[] {
  return incoming.flatMap(({ condition }) => condition?.text.trim() ?? []);
}
