/**
 * Terminates an element instance and everything inside of it in one step, as process instance modification does
 * (spec 11 §11.16.2): events only, no commands, and nobody outside is told.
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
   * If true, a user task with `canceling` listeners, a called process with `cancel` listeners and the scopes around them stay
   * ELEMENT_TERMINATING, and end like those of any other termination (spec 31 §3).
   * If false, no listener is called, and the job or incident of a running one is closed. A banned instance never calls its own.
   */
  readonly callsListeners: boolean;
  /** Asked after each inner element. If it returns true, the other elements are left for a later call. */
  readonly pausesAfterElement?: () => boolean;
}

export function terminateDirectly(context: ElementContext, termination: DirectTermination): void {
  const { processing, key } = context;
  if (terminateContents(context, termination)) writeTerminated(context);
  const compensated = processing.state.compensationSubscriptions.ofHandler(key);
  if (compensated !== undefined) releaseThrowEvent(processing, compensated, 'DELETED');
}

/**
 * Writes everything before the ELEMENT_TERMINATED of the element itself, which may be terminating already.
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

/** The children of a scope, ascending by key; the called process of a call activity; the handlers of a throw event. */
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
