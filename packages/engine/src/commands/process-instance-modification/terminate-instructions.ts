/** The terminate instructions of a modification, and the scopes that they leave empty (spec 11 §11.16.2). */
import type { Key, ValueOf } from '@grevy/protocol';
import {
  terminateContents,
  terminateDirectly,
  type DirectTermination,
} from '../../behaviours/tokens/direct-termination.js';
import { startByBufferedMessageWithId } from '../../behaviours/messages/message-start-events.js';
import { continueTermination } from '../../elements/lifecycle.js';
import { endTerminatingProcess } from '../../elements/process.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';

/** Thrown if a process instance that a call activity waits for would be terminated. The whole modification is rolled back. */
export class CalledInstanceTerminationError extends Error {
  override readonly name = 'CalledInstanceTerminationError';
}

/** Modifications skip listeners, because a failing listener must not block a repair (spec 31 §5.1). */
const WITHOUT_LISTENERS: DirectTermination = { callsListeners: false };

/**
 * Terminates the element instances, and every enclosing scope that is left empty.
 * An element may already be terminating because an event has interrupted it. That event's path then runs as usual, unless the
 * modification also activates elements, which then take its place.
 * @param required the scopes in which elements will be activated; they are not terminated
 * @returns the scopes that have lost a token and are still active
 */
export function terminateInstances(
  processing: Processing,
  instructions: ValueOf<'PROCESS_INSTANCE_MODIFICATION'>['terminateInstructions'],
  required: ReadonlySet<Key>,
): ReadonlySet<Key> {
  const { elementInstances } = processing.state;
  const scopesLeft = new Set<Key>();
  for (const { elementInstanceKey } of instructions) {
    let instance = elementInstances.get(elementInstanceKey);
    while (instance !== undefined) {
      if (isTerminating(instance) && !required.has(instance.value.processInstanceKey)) {
        finishTermination(processing, instance);
        break;
      }
      terminate(processing, instance);
      instance = elementInstances.get(instance.value.flowScopeKey);
      if (instance !== undefined && (!isEmpty(instance) || required.has(instance.key))) {
        scopesLeft.add(instance.key);
        break;
      }
    }
  }
  return scopesLeft;
}

export function isEmpty(scope: ElementInstance): boolean {
  const { childCount, activeSequenceFlows, interruptingElementId, jobKey, value } = scope;
  if (childCount > 0) return false;
  // A terminating or interrupted scope is empty even if tokens wait at its joins, because they can never move again.
  if (isTerminating(scope) || interruptingElementId !== '') return true;
  // An ad-hoc sub-process with a job is not empty, because its worker decides how it continues.
  const awaitsWorker = value.bpmnElementType === 'AD_HOC_SUB_PROCESS' && jobKey > 0;
  return activeSequenceFlows === 0 && !awaitsWorker;
}

/** Finishes the termination of an element as if its listeners had completed. */
function finishTermination(processing: Processing, { key, value }: ElementInstance): void {
  const context = contextOf(processing, ELEMENTS, key, value);
  terminateContents(context, WITHOUT_LISTENERS);
  if (value.bpmnElementType === 'PROCESS') endTerminatingProcess(context);
  else continueTermination(context);
}

function terminate(processing: Processing, { key, value }: ElementInstance): void {
  if (value.bpmnElementType === 'PROCESS' && value.parentProcessInstanceKey > 0) {
    throw new CalledInstanceTerminationError(`Process instance ${key} was created by a call activity`);
  }
  terminateDirectly(contextOf(processing, ELEMENTS, key, value), WITHOUT_LISTENERS);
  startByBufferedMessageWithId(processing, value);
}
