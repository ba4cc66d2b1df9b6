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

/** A process instance that a call activity waits for would be terminated; the whole modification is taken back. */
export class CalledInstanceTerminationError extends Error {
  override readonly name = 'CalledInstanceTerminationError';
}

/** A failing listener must not hold up a repair (spec 31 §5.1). */
const WITHOUT_LISTENERS: DirectTermination = { callsListeners: false };

/**
 * Terminates the instances, and on the way outwards every scope in which nothing is left.
 *
 * An instance that is terminating already has something that waits for its end, such as an interrupting event. That goes on,
 * unless the modification activates elements: then the client has chosen how the process instance continues.
 *
 * @param required scopes that elements are going to be activated in; they stay
 * @returns the scopes that have lost a token and go on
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
  // Tokens that wait at the joins of such a scope can never move again.
  if (isTerminating(scope) || interruptingElementId !== '') return true;
  // An ad-hoc sub-process that has a job goes on with what its worker decides.
  const awaitsWorker = value.bpmnElementType === 'AD_HOC_SUB_PROCESS' && jobKey > 0;
  return activeSequenceFlows === 0 && !awaitsWorker;
}

/** The element ends as if its listeners were done. */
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
