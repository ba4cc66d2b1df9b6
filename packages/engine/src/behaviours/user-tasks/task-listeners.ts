/** Task listeners (spec 31 §5, §6): jobs that run one after the other while a change of a native user task waits. */
import { listenerHeadersOf, type JsonDocument, type TaskListenerEvent } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { isFailure, type Failure } from '../../failure.js';
import type { ChangingState, UserTask } from '../../state/user-tasks.js';
import { starterOf } from './actors.js';
import { raiseIncident } from '../incidents/incidents.js';
import { createJob, type EvaluatedJob, evaluateJob, evaluatePriority } from '../jobs/job-creation.js';

/**
 * Creates the job of the next listener, or raises the incident if its type or retries cannot be evaluated.
 * @returns false if no listener is left, so that the change takes effect
 */
export function startNextTaskListener(
  context: ElementContext,
  state: ChangingState,
  task: UserTask,
): boolean {
  const job = nextListener(context, state.toLowerCase() as TaskListenerEvent, task);
  if (job === undefined) return false;
  if (isFailure(job)) raiseIncident(context, job);
  else createJob(context, { ...job, customHeaders: headersOf(context, task) }, 'TASK_LISTENER', state);
  return true;
}

/**
 * Builds the headers of a listener job. The actor header is set only for an authenticated sender. An actor that was merely
 * assumed from the assignee is left out, so that the listener does not mistake it for a verified user.
 */
function headersOf({ processing, value }: ElementContext, { change }: UserTask): JsonDocument {
  return listenerHeadersOf(change.value, {
    actor: change.actorSource === 'SENDER' ? change.actor : '',
    startedBy: starterOf(processing.state, value.processInstanceKey),
  });
}

/**
 * Evaluates the job of the next listener. Global listeners run before the model's listeners, or after them if `afterNonGlobal`.
 */
function nextListener(
  context: ElementContext,
  event: TaskListenerEvent,
  { change: { globalListeners, startedListeners } }: UserTask,
): Pick<EvaluatedJob, 'type' | 'retries' | 'priority'> | Failure | undefined {
  const { element } = context;
  const next = [
    ...globalListeners.filter(({ afterNonGlobal }) => !afterNonGlobal),
    ...('task' in element ? element.task.listeners[event] : []),
    ...globalListeners.filter(({ afterNonGlobal }) => afterNonGlobal),
  ][startedListeners];
  if (next === undefined) return undefined;
  if (!('id' in next)) return evaluateJob(context, next);
  const priority = evaluatePriority(context);
  return isFailure(priority) ? priority : { type: next.type, retries: next.retries, priority };
}
