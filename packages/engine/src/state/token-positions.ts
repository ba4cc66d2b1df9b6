/**
 * Tracks the tokens of a scope that have no element instance. An inclusive join must know where each token is (spec 30 §2.1), so
 * the scopes of a process with such a join keep a list. Other processes need only a count.
 *
 * Invariant: in such a process, `activeSequenceFlows` is the number of tokens in `takenSequenceFlows` and `approachedElementIds`
 * together.
 */
import type { FlowNode } from '@grevy/bpmn';
import { copyOf, type ChangedInstance, type ElementInstance } from './element-instance.js';
import type { EngineState } from './engine-state.js';
import { countTokens, joinsTokens, withAllFlowsTaken, withTokensConsumed } from './taken-sequence-flows.js';

/**
 * Records that a token is on its way to an element which does not join tokens, and so will be activated as soon as the token
 * arrives.
 */
export function tokenApproaches(scope: ChangedInstance, target: FlowNode): void {
  scope.approachedElementIds = [...scope.approachedElementIds, target.id];
  recountTokens(scope);
}

/** Consumes the tokens that have led to an element that is being activated. */
export function tokensArrive(scope: ChangedInstance, element: FlowNode): void {
  const index = scope.approachedElementIds.indexOf(element.id);
  if (index >= 0) scope.approachedElementIds = scope.approachedElementIds.toSpliced(index, 1);
  else if (joinsTokens(element))
    scope.takenSequenceFlows = withTokensConsumed(scope.takenSequenceFlows, element.id);
  recountTokens(scope);
}

/** Removes all tokens of a scope that has been interrupted. */
export function dropTokens(scope: ChangedInstance): void {
  scope.approachedElementIds = [];
  scope.takenSequenceFlows = [];
  scope.activeSequenceFlows = 0;
}

/**
 * Adds the incoming tokens for an element that a client activates directly, by a start instruction or a modification. A parallel
 * gateway gets one token on each incoming flow, so it fires once and leaves the tokens that already wait there.
 */
export function placeToken(state: EngineState, scope: ElementInstance, element: FlowNode): void {
  const { hasInclusiveJoin } = state.processModel(scope.value.processDefinitionKey);
  const changed = copyOf(scope);
  if (element.elementType === 'PARALLEL_GATEWAY') {
    changed.takenSequenceFlows = withAllFlowsTaken(scope.takenSequenceFlows, element);
    if (hasInclusiveJoin) recountTokens(changed);
  } else if (hasInclusiveJoin) {
    tokenApproaches(changed, element);
  } else {
    return;
  }
  state.elementInstances.put(scope.key, changed);
}

function recountTokens(scope: ChangedInstance): void {
  scope.activeSequenceFlows = countTokens(scope.takenSequenceFlows) + scope.approachedElementIds.length;
}
