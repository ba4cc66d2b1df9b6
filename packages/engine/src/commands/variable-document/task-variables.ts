/** Setting the variables of a user task is an update of the task, which its listeners may deny (spec 31 §5). */
import type { Key, ValueOf } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { UserTask } from '../../state/user-tasks.js';
import { checkUnchanging, requestChange } from '../user-task/requested-changes.js';

/**
 * Returns the user task of a scope, whose listeners must approve an update of the scope's variables. Returns undefined if the
 * scope has an incident: listeners do not run until it is resolved, and resolving it may require this very update.
 */
export function taskToUpdate({ state }: Processing, scopeKey: Key): UserTask | undefined {
  return state.incidentOfElement(scopeKey) === undefined ? state.userTasks.ofElement(scopeKey) : undefined;
}

/**
 * Sets variables through an update of the user task.
 * @param report the report for the response, which is sent when the listeners are done
 */
export function updateVariablesOfTask(
  processing: Processing,
  { value: task }: UserTask,
  document: ValueOf<'VARIABLE_DOCUMENT'>,
  report = '',
): void {
  if (!checkUnchanging(processing, task, 'update the variables of')) return;
  const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATING', document);
  requestChange(
    processing,
    'UPDATING',
    { ...task, variables: document.variables, changedAttributes: ['variables'] },
    report === ''
      ? undefined
      : { valueType: 'VARIABLE_DOCUMENT', intent: 'UPDATED', key, value: { ...document, report } },
  );
}
