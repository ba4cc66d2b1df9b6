/**
 * Native user tasks in the shape of the jobs of job-based ones. The engine completes either with the command for a job, so
 * `jobAt`, mock workers and simulations work with both kinds.
 */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import { type EngineState, visibleVariables } from '@grevy/engine';
import { listenerHeadersOf, VALUE_TYPES, type JobValue, type Key } from '@grevy/protocol';

/** Returns the native user tasks that wait for a person, and not for a listener, as jobs. */
export function userTasksAsJobs(
  state: EngineState,
): readonly { readonly key: Key; readonly value: JobValue }[] {
  return [...state.userTasks.native.entries()]
    .filter(([, task]) => task.state === 'CREATED')
    .map(([, { value: task }]) => ({
      key: task.userTaskKey,
      value: VALUE_TYPES.JOB.value.create({
        ...task,
        type: USER_TASK_JOB_TYPE,
        retries: 1,
        customHeaders: listenerHeadersOf(task),
        variables: visibleVariables(state, task.elementInstanceKey),
      }),
    }));
}
