/** Starts a process instance at given elements instead of its start event (spec 10 §3.3, S14). */
import { reachableFlows, type ExecutableProcess, type FlowNode, type SequenceFlow } from '@grevy/bpmn';
import { NO_KEY, type ValueOf } from '@grevy/protocol';
import { activatedElement, flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import { activateInScopes } from '../../behaviours/tokens/element-activation.js';
import type { ElementContext } from '../../elements/element.js';
import { isJoin, takeFlowInto } from '../process-instance-modification/moves-onto-joins.js';

type StartInstructions = ValueOf<'PROCESS_INSTANCE_CREATION'>['startInstructions'];

/**
 * Creates the process instance and the scopes around each start element, and requests the activation of those elements.
 * @returns the start instructions for the CREATED event. A joining gateway that still waits for tokens is represented by an
 * incoming flow, because the gateway's own id would make the event add an extra token.
 */
export function activateStartInstructions(
  root: ElementContext<ExecutableProcess>,
  instructions: StartInstructions,
): StartInstructions {
  const elements = instructions.map(({ elementId }) => activatedElement(root.process, elementId));
  const distinct = [...new Set(elements)];
  const awaitedByJoin = new Map(
    distinct.filter(isJoin).map((join) => [join, awaitedFlows(root.process, join, distinct)]),
  );
  const reachedJoins = new Set<FlowNode>();
  return elements.map((element) => {
    const scopeKeys = activateInScopes(root, { element, ancestorKey: NO_KEY, variables: new Map() });
    const awaited = awaitedByJoin.get(element) ?? [];
    if (awaited[0] === undefined) return { elementId: element.id };
    const finished = element.incoming.filter((flow) => !awaited.includes(flow));
    // When an instance is started at a joining gateway, some incoming flows get their token later from other start instructions.
    // Each remaining flow gets a token here.
    if (!reachedJoins.has(element))
      for (const flow of finished) takeFlowInto(root, element, scopeKeys.at(-1) ?? root.key, flow);
    reachedJoins.add(element);
    return { elementId: (finished[0] ?? awaited[0]).id };
  });
}

/**
 * Returns the incoming flows of a join that tokens from the other start instructions can reach. A token inside a sub-process
 * counts as reaching every flow that follows the sub-process.
 */
function awaitedFlows(
  process: ExecutableProcess,
  join: FlowNode,
  started: readonly FlowNode[],
): readonly SequenceFlow[] {
  // In an ad-hoc sub-process, each start instruction gets an inner instance of its own, so no other token can reach the join.
  if (join.flowScope.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE') return [];
  const reachable = reachableFlows(join, process.elements);
  const positions = started
    .flatMap((element) => [element, ...flowScopesOf(element)])
    .filter((node): node is FlowNode => node !== join && node.elementType !== 'PROCESS');
  return positions.flatMap((node) => {
    const flows = reachable.get(node) ?? [];
    // Ignore a token that lies after the join and can return to it only through a loop, because it belongs to the next iteration.
    const isNextPass =
      flows.length === join.incoming.length && reachableFlows(node, process.elements).has(join);
    return isNextPass ? [] : flows;
  });
}
