/** The behaviour that processes, sub-processes and event sub-processes share as flow scopes (spec 10 §2.6, §3.5.1). */
import { NO_KEY } from '@grevy/protocol';
import { activateInterruptingEventSubProcess } from '../behaviours/events/event-sub-processes.js';
import { fireInclusiveJoins } from '../behaviours/tokens/inclusive-join.js';
import { isInterruptedByInstruction } from '../behaviours/instances/runtime-instructions.js';
import { isActive, isTerminating } from '../state/element-instance.js';
import type { ContainerProcessor, ElementContext, ExecutableElement } from './element.js';
import { requestCompletion } from './transitions.js';

type ScopeHooks<E extends ExecutableElement> = Pick<
  ContainerProcessor<E>,
  'terminate' | 'beforeChildActivates' | 'beforePathCompletes' | 'afterPathCompleted' | 'afterChildTerminated'
>;

/**
 * Returns the hooks with which a scope terminates and reacts to its children.
 * @param finishTermination ends the scope itself; it is called when the scope is terminating and has no child left
 */
export function scopeHooks<E extends ExecutableElement>(
  finishTermination: (context: ElementContext<E>) => void,
): ScopeHooks<E> {
  return {
    terminate(context) {
      if (!requestTerminationOfChildren(context)) finishTermination(context);
    },

    beforeChildActivates: () => undefined,
    beforePathCompletes: () => 'completeWhenIdle',
    afterPathCompleted: completeWhenNothingIsActive,

    afterChildTerminated(context) {
      if (continueInterruptedScope(context)) return;
      const instance = context.processing.state.instanceOf(context.key);
      if (instance.childCount === 0 && isTerminating(instance)) finishTermination(context);
      else if (isActive(instance) && instance.interruptingElementId === '') continueWithoutChild(context);
    },
  };
}

/**
 * Lets an active scope go on after one of its children has been terminated: fires the inclusive joins, and completes the scope if
 * nothing in it is active. The child's task listeners may have delayed its termination (spec 31 §3).
 */
function continueWithoutChild(scope: ElementContext): void {
  const { processing, key, value } = scope;
  if (isInterruptedByInstruction(processing.state, value.processInstanceKey)) return;
  fireInclusiveJoins(processing, key);
  // A scope with an open job is an ad-hoc sub-process whose worker decides when it completes.
  if (!processing.state.jobs.has(processing.state.instanceOf(key).jobKey)) completeWhenNothingIsActive(scope);
}

/** Completes the scope if nothing in it is active any more. It is called when a path has ended in the scope. */
function completeWhenNothingIsActive(scope: ElementContext): void {
  const instance = scope.processing.state.instanceOf(scope.key);
  if (instance.childCount + instance.activeSequenceFlows === 0) {
    requestCompletion(scope);
  }
}

/** Terminates the children through a batch command, if there are any; returns whether there were. */
export function requestTerminationOfChildren(scope: ElementContext): boolean {
  const instance = scope.processing.state.instanceOf(scope.key);
  if (instance.childCount === 0) return false;
  scope.processing.followUp('PROCESS_INSTANCE_BATCH', 'TERMINATE', scope.processing.newKey(), {
    processInstanceKey: scope.value.processInstanceKey,
    batchElementInstanceKey: scope.key,
    index: NO_KEY,
    isForced: false,
    skipsStuckListeners: false,
  });
  return true;
}

/**
 * Continues an interrupted scope that has lost its last child, and returns whether it did. After a terminate end event the scope
 * completes; otherwise the interrupting event sub-process is activated.
 */
function continueInterruptedScope(scope: ElementContext): boolean {
  const instance = scope.processing.state.instanceOf(scope.key);
  if (!isActive(instance) || instance.interruptingElementId === '' || instance.childCount > 0) return false;
  const interruptedBy = scope.process.elementsById.get(instance.interruptingElementId);
  if (interruptedBy?.elementType === 'END_EVENT') {
    completeWhenNothingIsActive(scope);
  } else {
    activateInterruptingEventSubProcess(scope);
  }
  return true;
}
