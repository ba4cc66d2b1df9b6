/** JOB COMPLETE for the job of a task listener: its result may correct or deny the change of the task (spec 31 §5). */
import { EMPTY_DOCUMENT, keyToText, VALUE_TYPES, type JobValue, type Key } from '@grevy/protocol';
import { assignBusinessIdOfCompletion } from '../../behaviours/instances/business-ids.js';
import { attributeViolation } from '../../behaviours/user-tasks/user-task-attributes.js';
import { canBeDenied } from '../../behaviours/user-tasks/user-task-lifecycle.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { UserTask } from '../../state/user-tasks.js';
import { completeTaskListener, denyTaskListener } from '../user-task/task-listener.js';

/**
 * Completes the job of a task listener, and applies its result.
 * @param completed the job with the variables and the result that the worker has sent
 */
export function completeTaskListenerJob(processing: Processing, jobKey: Key, completed: JobValue): void {
  const task = processing.state.userTasks.ofElement(completed.elementInstanceKey);
  invariant(task !== undefined, 'Expected the job to belong to a user task');
  const violation = resultViolation(task, completed);
  if (violation !== undefined) {
    processing.rejectAndRespond(
      'INVALID_ARGUMENT',
      `Expected to complete the task listener job with key '${keyToText(jobKey)}', but ${violation}`,
    );
    return;
  }
  assignBusinessIdOfCompletion(processing, completed);
  processing.event('JOB', 'COMPLETED', jobKey, completed);
  processing.respond('JOB', 'COMPLETED', jobKey, completed);

  const { denied, deniedReason, corrections, correctedAttributes } = completed.result;
  const { userTaskKey, processInstanceKey, tenantId } = task.value;
  const decision = denied ? { deniedReason } : { ...corrections, changedAttributes: correctedAttributes };
  const value = VALUE_TYPES.USER_TASK.value.create({
    userTaskKey,
    processInstanceKey,
    tenantId,
    ...decision,
  });
  const { authorizedTenants, operationReference } = processing.command;
  // The command is processed inline. A follow-up command could be postponed to a later batch, and by then a different change of
  // the user task might be in progress.
  processing.processNested(
    {
      valueType: 'USER_TASK',
      intent: denied ? 'DENY_TASK_LISTENER' : 'COMPLETE_TASK_LISTENER',
      key: userTaskKey,
      value,
    },
    { authorizedTenants, operationReference, sender: undefined },
    (command) => {
      if (command.valueType === 'USER_TASK')
        (denied ? denyTaskListener : completeTaskListener).process(processing, command);
    },
  );
}

function resultViolation({ state, value }: UserTask, { variables, result }: JobValue): string | undefined {
  if (variables !== EMPTY_DOCUMENT)
    return 'it has variables, which a task listener cannot set. Complete it without them';
  if (result.denied && !canBeDenied(state))
    return `a '${state.toLowerCase()}' listener cannot deny. Only 'assigning', 'updating' and 'completing' listeners can`;
  if (result.denied && result.correctedAttributes.length > 0)
    return 'it both denies and has corrections. Send only one of the two';
  if (state === 'CREATING' && value.assignee !== '' && result.correctedAttributes.includes('assignee'))
    return "a 'creating' listener cannot correct the assignee that the model gives. Use an 'assigning' listener";
  return attributeViolation(result.corrections);
}
