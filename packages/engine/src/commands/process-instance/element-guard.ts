/**
 * Decides whether an element command is legal in the current state (the table of spec 10 §2.4). Violations are normal, because
 * the commands of an interrupted branch may still be queued.
 */
import { waitsForCancelListener } from '../../behaviours/jobs/execution-listeners.js';
import { inclusiveJoinViolation } from '../../behaviours/tokens/inclusive-join.js';
import { isInterruptedByInstruction } from '../../behaviours/instances/runtime-instructions.js';
import type { ExecutableElement } from '../../elements/element.js';
import type { EngineState } from '../../state/engine-state.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { countTakenFlows } from '../../state/taken-sequence-flows.js';
import { keyToText, type Key, type ValueOf } from '@grevy/protocol';

type Value = ValueOf<'PROCESS_INSTANCE'>;

/**
 * Returns why the element may not be activated, or undefined if it may. The flow scope is checked before the model is read,
 * because the process definition may have been deleted if that scope has ended.
 */
export function activationViolation(state: EngineState, value: Value): string | undefined {
  return flowScopeViolation(state, value) ?? missingTokens(state, value, state.modelElement(value));
}

export function completionViolation(state: EngineState, key: Key, value: Value): string | undefined {
  const instance = state.elementInstances.get(key);
  if (instance === undefined) return noInstance(key);
  if (instance.state === 'ELEMENT_COMPLETING' && state.modelElement(value).listeners.end.length > 0) {
    // Reject a second completion request, so that the element's end listeners run only once.
    return wrongState(instance, "'ELEMENT_ACTIVATED'");
  }
  if (instance.state !== 'ELEMENT_ACTIVATED' && instance.state !== 'ELEMENT_COMPLETING') {
    return wrongState(instance, "'ELEMENT_ACTIVATED' or one of '[ELEMENT_COMPLETING]'");
  }
  return flowScopeViolation(state, value) ?? liveChildren(instance) ?? triggeredCondition(state, instance);
}

/** Returns why an element that waits for a listener or an incident may not continue, or undefined if it may. */
export function continuationViolation(state: EngineState, key: Key): string | undefined {
  const instance = state.elementInstances.get(key);
  if (instance === undefined) return noInstance(key);
  if (instance.state === 'ELEMENT_TERMINATING' && instance.value.bpmnElementType === 'PROCESS') {
    // A terminating process instance must wait for its `cancel` listener, so reject the command while that listener is open. Such
    // an early command can come from a start or end listener that finished just before the termination began.
    return waitsForCancelListener(state, instance)
      ? "Expected process instance to have no open 'cancel' listener, but it had one."
      : liveChildren(instance);
  }
  if (instance.state !== 'ELEMENT_ACTIVATING' && instance.state !== 'ELEMENT_COMPLETING') {
    return wrongState(instance, "'ELEMENT_ACTIVATING' or one of '[ELEMENT_COMPLETING]'");
  }
  return flowScopeViolation(state, instance.value) ?? liveChildren(instance);
}

export function terminationViolation(state: EngineState, key: Key): string | undefined {
  const instance = state.elementInstances.get(key);
  if (instance === undefined) return noInstance(key);
  if (instance.state === 'ELEMENT_TERMINATING') {
    return wrongState(instance, "'ELEMENT_ACTIVATING' or one of '[ELEMENT_ACTIVATED, ELEMENT_COMPLETING]'");
  }
  return undefined;
}

function noInstance(key: Key): string {
  return `Expected element instance with key '${keyToText(key)}' to be present in state but not found.`;
}

function wrongState(instance: ElementInstance, expected: string): string {
  return `Expected element instance to be in state ${expected} but was '${instance.state}'.`;
}

function flowScopeViolation(state: EngineState, value: Value): string | undefined {
  if (value.bpmnElementType === 'PROCESS') return undefined;
  const scope = state.elementInstances.get(value.flowScopeKey);
  if (scope === undefined) {
    return `Expected flow scope instance with key '${keyToText(value.flowScopeKey)}' to be present in state but not found.`;
  }
  if (scope.state !== 'ELEMENT_ACTIVATED') {
    return `Expected flow scope instance to be in state 'ELEMENT_ACTIVATED' but was '${scope.state}'.`;
  }
  const interruptedBy = scope.interruptingElementId;
  if (interruptedBy !== '' && interruptedBy !== value.elementId) {
    return `Expected flow scope instance to be not interrupted but was interrupted by an event with id '${interruptedBy}'.`;
  }
  if (isInterruptedByInstruction(state, value.processInstanceKey)) {
    return 'Expected process instance to be not interrupted but was interrupted by a runtime instruction.';
  }
  return undefined;
}

/**
 * Returns a rejection reason if a scope that is to complete still has active children. An event sub-process or a client may have
 * started them after the completion was requested. When the last child ends, it requests the completion again. Zeebe instead
 * completes the scope and loses the children.
 */
function liveChildren(instance: ElementInstance): string | undefined {
  if (instance.childCount === 0) return undefined;
  return `Expected element instance to have no active children but had ${instance.childCount}.`;
}

/**
 * Returns a rejection reason if the scope is about to complete while one of its conditional events is triggered. This happens,
 * for example, if the scope's last element sets the variable in the condition. The scope must stay active until the event's
 * queued command has been processed.
 */
function triggeredCondition(state: EngineState, instance: ElementInstance): string | undefined {
  const { eventScope, interruptingElementId, value } = instance;
  for (const { targetElementId } of eventScope.triggers) {
    if (targetElementId === value.elementId) continue;
    const event = state.processModel(value.processDefinitionKey).elementsById.get(targetElementId);
    const goesOn =
      event?.elementType === 'BOUNDARY_EVENT' ||
      (event?.elementType === 'START_EVENT' && ['', event.flowScope.id].includes(interruptingElementId));
    if (goesOn && event.eventType === 'CONDITIONAL') {
      return `Expected element instance to have no triggered event, but the conditional event '${event.id}' has been triggered.`;
    }
  }
  return undefined;
}

function missingTokens(state: EngineState, value: Value, element: ExecutableElement): string | undefined {
  if (element.elementType === 'INCLUSIVE_GATEWAY') {
    return inclusiveJoinViolation(state, state.instanceOf(value.flowScopeKey), element);
  }
  if (element.elementType !== 'PARALLEL_GATEWAY') return undefined;
  const flows = state.elementInstances.get(value.flowScopeKey)?.takenSequenceFlows ?? [];
  if (countTakenFlows(flows, element.id) >= element.incoming.length) return undefined;
  return `Expected to be able to activate parallel gateway '${element.id}', but not all sequence flows have been taken.`;
}
