/**
 * Terminates an element instance and its contents in one step, as a process instance modification does (spec 11 §11.16.2). It
 * writes events rather than commands, and does not notify the enclosing scope.
 */
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance, writeTerminated } from '../../elements/transitions.js';
import { canTerminate, type ElementInstance } from '../../state/element-instance.js';
import { releaseThrowEvent } from '../events/compensation-handlers.js';
import { unsubscribeFromEvents } from '../events/event-subscriptions.js';
import { startNextListener, waitsForCancelListener } from '../jobs/execution-listeners.js';
import { resolveElementIncident } from '../incidents/incidents.js';
import { cancelJobOf } from '../jobs/jobs.js';
import { releaseListenersOfTermination } from '../instances/suspension.js';
import { cancelUserTask, cancelUserTaskWithoutListeners } from '../user-tasks/user-task-lifecycle.js';

export interface DirectTermination {
  /**
   * Whether the termination runs the `canceling` listeners of user tasks and the `cancel` listeners of called processes (spec 31
   * §3). If true, these elements and their enclosing scopes stay in ELEMENT_TERMINATING until the listeners finish. If false, a
   * running listener is stopped by closing its job or incident. A banned instance never runs its own listeners.
   */
  readonly callsListeners: boolean;
  /** This is called after each inner element. If it returns true, the remaining elements are left for a later call. */
  readonly pausesAfterElement?: () => boolean;
}

export function terminateDirectly(context: ElementContext, termination: DirectTermination): void {
  const { processing, key } = context;
  if (terminateContents(context, termination)) writeTerminated(context);
  const compensated = processing.state.compensationSubscriptions.ofHandler(key);
  if (compensated !== undefined) releaseThrowEvent(processing, compensated, 'DELETED');
}

/**
 * Begins or continues the termination of an element, and terminates its contents. It does not write the element's own
 * ELEMENT_TERMINATED.
 * @returns whether nothing is left in the element, so that it can end
 */
export function terminateContents(context: ElementContext, termination: DirectTermination): boolean {
  const { processing, key, value } = context;
  const callsListeners = termination.callsListeners && !processing.state.isBanned(value.processInstanceKey);
  if (canTerminate(processing.state.instanceOf(key))) {
    processing.event('PROCESS_INSTANCE', 'ELEMENT_TERMINATING', key, value);
    releaseListenersOfTermination(processing, key);
  } else if (callsListeners && isAtItsListeners(context)) {
    return false;
  }
  cancelJobOf(context);
  resolveElementIncident(processing, key);
  unsubscribeFromEvents(context);
  for (const inner of innerInstances(context)) {
    terminateDirectly(contextOfInstance(context, inner), termination);
    if (termination.pausesAfterElement?.() === true) break;
  }
  if (!callsListeners) cancelUserTaskWithoutListeners(context);
  else if (!cancelUserTask(context)) return false;
  if (hasInnerInstance(context)) return false;
  return !(callsListeners && startNextListener(context, 'cancel'));
}

/** Whether the element waits for one of its `canceling` or `cancel` listeners. */
export function isAtItsListeners({ processing: { state }, key }: ElementContext): boolean {
  return (
    state.userTasks.ofElement(key)?.state === 'CANCELING' ||
    waitsForCancelListener(state, state.instanceOf(key))
  );
}

function hasInnerInstance({ processing: { state }, key }: ElementContext): boolean {
  const { childCount, calledChildInstanceKey } = state.instanceOf(key);
  return childCount > 0 || state.elementInstances.has(calledChildInstanceKey);
}

/**
 * Yields the instances inside an element: a scope's children in key order, a called process, or a throw event's compensation
 * handlers.
 */
export function* innerInstances({
  processing,
  key,
}: ElementContext): Generator<ElementInstance, void, undefined> {
  const { state } = processing;
  yield* state.childrenOf(key);
  const called = state.elementInstances.get(state.instanceOf(key).calledChildInstanceKey);
  if (called !== undefined) yield called;
  for (const { value } of state.compensationSubscriptions.takenBy(key)) {
    const handler = state.elementInstances.get(value.compensationHandlerInstanceKey);
    if (handler !== undefined) yield handler;
  }
}
