/** A token that is moved onto a join arrives on an incoming flow, and joins the tokens that wait there (spec 30 §9.1, ADR 221). */
import { reachableFlows, type FlowNode, type SequenceFlow } from '@grevy/bpmn';
import type { ActivateInstruction, Key } from '@grevy/protocol';
import { flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import { otherTokens } from '../../behaviours/tokens/inclusive-join.js';
import type { ElementContext } from '../../elements/element.js';
import { valueFor } from '../../elements/transitions.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { countTokens } from '../../state/taken-sequence-flows.js';

/** An element that a modification has asked to activate. */
export interface Activation {
  readonly instruction: ActivateInstruction;
  readonly element: FlowNode;
  /** The flow scope instance of the element. */
  readonly scopeKey: Key;
  /** The element instance that a move takes the token from. It is undefined for an activate instruction. */
  readonly source: ElementInstance | undefined;
}

/** One gateway in one instance of its flow scope. */
interface Join {
  readonly root: ElementContext;
  readonly gateway: FlowNode;
  readonly scopeKey: Key;
  readonly reachable: ReadonlyMap<FlowNode, readonly SequenceFlow[]>;
  /** The gateway's incoming flows that some token in the scope can still reach. */
  readonly awaited: ReadonlySet<SequenceFlow>;
}

/**
 * Handles tokens that a modification moves onto a joining gateway: each is placed on an incoming flow, and the gateway then
 * decides as usual whether it fires. Call this after the terminations, so that no join waits for a terminated token.
 * @param terminated the element instances that the modification's terminate instructions name
 * @returns the activate instructions for the MODIFIED event. They name the flow, since naming the gateway would add a second
 * token.
 */
export function arriveAtJoins(
  root: ElementContext,
  activations: readonly Activation[],
  terminated: readonly ElementInstance[],
): readonly ActivateInstruction[] {
  const joins = new Map<string, Join>();
  const instructions = activations.map((activation) => {
    const { instruction, element, scopeKey } = activation;
    if (!isJoin(element) || !root.processing.state.elementInstances.has(scopeKey)) return instruction;
    const id = `${scopeKey} ${element.id}`;
    const join = joins.get(id) ?? joinOf(root, activation, activations);
    const source = activation.source ?? replacedToken(join, terminated);
    const flow = source === undefined ? undefined : flowOfArrival(join, source);
    if (flow === undefined) return instruction;
    joins.set(id, join);
    takeFlow(join, flow);
    return { ...instruction, elementId: flow.id };
  });
  for (const join of joins.values()) takeAbandonedFlows(join);
  return instructions;
}

export function isJoin(element: FlowNode): boolean {
  if (element.elementType === 'INCLUSIVE_GATEWAY') return element.join !== undefined;
  return element.elementType === 'PARALLEL_GATEWAY' && element.incoming.length > 1;
}

function joinOf(
  root: ElementContext,
  { element: gateway, scopeKey }: Activation,
  all: readonly Activation[],
): Join {
  const { state } = root.processing;
  const reachable = reachableFlows(gateway, root.process.elements);
  const activated = all.filter((each) => each.scopeKey === scopeKey && each.element !== gateway);
  const tokens = [
    ...otherTokens(state, state.instanceOf(scopeKey), gateway),
    ...activated.map(({ element }) => element),
  ];
  const awaited = new Set(tokens.flatMap((node) => reachable.get(node) ?? []));
  return { root, gateway, scopeKey, reachable, awaited };
}

/**
 * Detects that two instructions together move a token onto an inclusive join: one terminates an element instance, and the other
 * activates the join. Clients without move instructions do that. Returns the terminated element instance, so that the join does
 * not fire twice. Parallel gateways are excluded, because they fire as soon as they are activated, as in Zeebe 8.3.
 */
function replacedToken(join: Join, terminated: readonly ElementInstance[]): ElementInstance | undefined {
  if (join.gateway.elementType !== 'INCLUSIVE_GATEWAY') return undefined;
  return terminated.find((instance) => flowsAhead(join, instance).length > 0);
}

/**
 * Chooses the incoming flow of a join on which to place a moved token. The candidates are the flows that the token could have
 * reached from its old element, or all incoming flows if there are none. A flow without a token is preferred, especially if no
 * other token can still reach it.
 */
function flowOfArrival(join: Join, source: ElementInstance): SequenceFlow | undefined {
  const ahead = flowsAhead(join, source);
  const candidates = ahead.length > 0 ? ahead : join.gateway.incoming;
  const empty = emptyFlows(join, candidates);
  return empty.find((flow) => !join.awaited.has(flow)) ?? empty[0] ?? candidates[0];
}

/**
 * Returns the join's incoming flows that an element can reach. For an element in a sub-process, these include the flows that the
 * sub-process can reach.
 */
function flowsAhead({ root, reachable }: Join, { value }: ElementInstance): readonly SequenceFlow[] {
  if (value.processInstanceKey !== root.key) return [];
  const element = root.processing.state.modelElement(value);
  if (element.elementType === 'PROCESS') return [];
  return [element, ...flowScopesOf(element)].flatMap((node) =>
    node.elementType === 'PROCESS' ? [] : (reachable.get(node) ?? []),
  );
}

/**
 * Adds a token to each incoming flow of a parallel join if no other token can reach that flow any more. The join would otherwise
 * wait for ever. Such flows arise when a token is moved from before the fork straight to the join.
 */
function takeAbandonedFlows(join: Join): void {
  if (join.gateway.elementType !== 'PARALLEL_GATEWAY') return;
  const scope = join.root.processing.state.instanceOf(join.scopeKey);
  // A token may be between two elements. Its destination is recorded only in processes that have an inclusive join. A token with
  // an unknown destination might still reach this join, so no tokens are added in that case.
  const tracked = countTokens(scope.takenSequenceFlows) + scope.approachedElementIds.length;
  if (scope.activeSequenceFlows > tracked) return;
  for (const flow of emptyFlows(join, join.gateway.incoming))
    if (!join.awaited.has(flow)) takeFlow(join, flow);
}

function emptyFlows({ root, scopeKey }: Join, flows: readonly SequenceFlow[]): readonly SequenceFlow[] {
  const { takenSequenceFlows } = root.processing.state.instanceOf(scopeKey);
  return flows.filter(({ id }) => !takenSequenceFlows.some(({ sequenceFlowId }) => sequenceFlowId === id));
}

function takeFlow({ root, gateway, scopeKey }: Join, flow: SequenceFlow): void {
  takeFlowInto(root, gateway, scopeKey, flow);
}

export function takeFlowInto(
  root: ElementContext,
  gateway: FlowNode,
  scopeKey: Key,
  flow: SequenceFlow,
): void {
  root.processing.newEvent('PROCESS_INSTANCE', 'SEQUENCE_FLOW_TAKEN', {
    ...valueFor(root.value, gateway, scopeKey),
    elementId: flow.id,
    bpmnElementType: 'SEQUENCE_FLOW',
  });
}
