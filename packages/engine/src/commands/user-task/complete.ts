/** USER_TASK COMPLETE: somebody has done the task (spec 31 §4). It needs no assignee. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import { digestOf } from '@grevy/forms';
import { type JsonDocument, keyToText, VALUE_TYPES, type UserTaskValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { type CheckedCommand, guarded } from '../../permissions/guarded.js';
import { completionRejection } from '../../permissions/task-list-commands.js';
import { variablesOfCompletion } from '../../permissions/task-list-variables.js';
import { toChangeUserTask } from '../../permissions/user-task-permissions.js';
import { variableOf } from '../../state/variable-scopes.js';
import { changedSinceRead } from '../expected-fields.js';
import { completeCheckedJob } from '../job/complete.js';
import type { KeyedJob } from '../job/job-precondition.js';
import { completeNativeUserTask, findUserTask } from './requested-changes.js';

export const completeUserTask = guarded<'USER_TASK', UserTaskValue>({
  find: (processing, { key }) => findUserTask(processing, key, 'complete'),
  needs: (task, _command, granted) => toChangeUserTask('COMPLETE', task, granted),
  checkForTaskList: (processing, task, { value }, granted) =>
    completionRejection(processing, task, value, granted),
  process(processing, task, command) {
    const variables =
      outdatedVariables(processing, task, command.value) ??
      variablesOfCompletion(processing, task, command.value);
    if (variables instanceof Rejection) return processing.rejectWith(variables);
    const job = processing.state.jobs.get(task.userTaskKey);
    if (job !== undefined)
      completeJobOfTask(processing, command, task, { ...job, key: task.userTaskKey }, variables);
    else completeNativeUserTask(processing, task, variables, command.value.action);
  },
});

/**
 * Returns the rejection of a completion whose sender has read other variables than the task has now. The command's `expected`
 * is a JSON object with the digest of each variable that must be unchanged.
 */
function outdatedVariables({ state }: Processing, task: UserTaskValue, { expected }: UserTaskValue) {
  const outdated = Object.entries(JSON.parse(expected || '{}') as object)
    .filter(([name, digest]) => digest !== digestOf(variableOf(state, task.elementInstanceKey, name)))
    .map(([name]) => name);
  if (outdated.length === 0) return undefined;
  return changedSinceRead(`user task with key '${keyToText(task.userTaskKey)}'`, outdated.join(', '));
}

/**
 * Completes a job-based task as a job. A gateway cannot distinguish the two kinds of task, so it sends USER_TASK COMPLETE for
 * both.
 */
function completeJobOfTask(
  processing: Processing,
  command: CheckedCommand<'USER_TASK'>,
  task: UserTaskValue,
  job: KeyedJob,
  variables: JsonDocument,
): void {
  const { authorizedTenants, operationReference, sender } = command;
  const { key } = job;
  const value = VALUE_TYPES.JOB.value.create({ type: USER_TASK_JOB_TYPE, variables });
  const [outcome] = processing.processNested(
    { valueType: 'JOB', intent: 'COMPLETE', key, value },
    { authorizedTenants, operationReference, sender },
    () => completeCheckedJob(processing, job, value),
  );
  if (outcome?.recordType === 'COMMAND_REJECTION')
    processing.respondRejected(outcome.rejectionType, outcome.rejectionReason);
  else processing.respond('USER_TASK', 'COMPLETED', key, task);
}
