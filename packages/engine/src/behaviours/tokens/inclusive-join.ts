/** Decides when a joining inclusive gateway fires (spec 30 §2). */
import type { FlowNode, InclusiveGateway, InclusiveJoin } from '@grevy/bpmn';
import type { Key } from '@grevy/protocol';
import { valueFor } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { isActive, type ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { countTakenFlows } from '../../state/taken-sequence-flows.js';

/** Returns the reason why the inclusive gateway cannot be activated in this scope, or undefined if it can. */
export function inclusiveJoinViolation(
  state: EngineState,
  scope: ElementInstance,
  gateway: InclusiveGateway,
): string | undefined {
  const isActivatedByClient = scope.approachedElementIds.includes(gateway.id);
  if (gateway.join === undefined || isActivatedByClient) return undefined;
  const expectation = `Expected to be able to activate inclusive gateway '${gateway.id}'`;
  if (countTakenFlows(scope.takenSequenceFlows, gateway.id) === 0) {
    return `${expectation}, but no token waits on its incoming sequence flows.`;
  }
  return awaitsToken(state, scope, gateway, gateway.join)
    ? `${expectation}, but not all satisfied sequence flows have been taken.`
    : undefined;
}

/**
 * Activates the inclusive joins that no longer wait for a token, after a token of the scope has moved or ended. Zeebe checks only
 * when a token arrives, and hangs if the awaited token takes another path (spec 30 §2.2).
 */
export function fireInclusiveJoins(processing: Processing, scopeKey: Key): void {
  const { state } = processing;
  const scope = state.elementInstances.get(scopeKey);
  if (scope === undefined || scope.takenSequenceFlows.length === 0) return;
  const { hasInclusiveJoin, elementsById } = state.processModel(scope.value.processDefinitionKey);
  if (!hasInclusiveJoin || !isActive(scope) || scope.interruptingElementId !== '') return;
  for (const gatewayId of new Set(scope.takenSequenceFlows.map((taken) => taken.gatewayId))) {
    const gateway = elementsById.get(gatewayId);
    if (gateway?.elementType !== 'INCLUSIVE_GATEWAY' || gateway.join === undefined) continue;
    if (awaitsToken(state, scope, gateway, gateway.join)) continue;
    const value = valueFor(scope.value, gateway, scope.key);
    processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', processing.newKey(), value);
  }
}

/**
 * Whether an inclusive join must keep waiting. It must wait for a token elsewhere in the scope if that token can reach some of
 * the join's incoming flows, and none of those flows has a token yet.
 */
function awaitsToken(
  state: EngineState,
  scope: ElementInstance,
  gateway: InclusiveGateway,
  join: InclusiveJoin,
): boolean {
  const occupied = new Set(scope.takenSequenceFlows.map(({ sequenceFlowId }) => sequenceFlowId));
  if (gateway.incoming.every(({ id }) => occupied.has(id))) return false;
  for (const position of otherTokens(state, scope, gateway)) {
    const flows = join.flowsReachableFrom(position);
    if (flows.length > 0 && !flows.some(({ id }) => occupied.has(id))) return true;
  }
  return false;
}

/** Yields the elements at which the scope has tokens, except for the tokens that wait at the given gateway. */
export function* otherTokens(
  state: EngineState,
  scope: ElementInstance,
  gateway: FlowNode,
): Generator<FlowNode> {
  const { elementsById } = state.processModel(scope.value.processDefinitionKey);
  function* nodeOf(id: string): Generator<FlowNode> {
    const element = elementsById.get(id);
    if (element !== undefined && element.elementType !== 'SEQUENCE_FLOW') yield element;
  }
  for (const { gatewayId } of scope.takenSequenceFlows)
    if (gatewayId !== gateway.id) yield* nodeOf(gatewayId);
  for (const id of scope.approachedElementIds) yield* nodeOf(id);
  for (const child of state.childrenOf(scope.key)) yield* nodeOf(child.value.elementId);
}
