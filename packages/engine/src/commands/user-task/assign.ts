/** USER_TASK ASSIGN and CLAIM: assigns a task, or unassigns it if the assignee is empty (spec 31 §4). */
import { keyToText, type UserTaskValue } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { guarded } from '../../permissions/guarded.js';
import { assignmentRejection } from '../../permissions/task-list-commands.js';
import { toChangeUserTask } from '../../permissions/user-task-permissions.js';
import { changeAttributes, checkUnchanging, findUserTask } from './requested-changes.js';

export const assignUserTask = guarded<'USER_TASK', UserTaskValue>({
  find: (processing, { key }) => findUserTask(processing, key, 'assign'),
  needs(task, { value }, granted) {
    // The permission to claim a task also allows users to unassign themselves.
    const isOwnReturn = value.assignee === '' && task.assignee === granted.username;
    return toChangeUserTask(isOwnReturn ? 'CLAIM' : 'UPDATE', task, granted);
  },
  checkForTaskList: (_processing, task, { value }, granted) =>
    assignmentRejection(task, value.assignee, granted),
  process(processing, task, { value }) {
    const { assignee, action } = value;
    if (!checkUnchanging(processing, task, 'assign')) return;
    const defaultAction = assignee === '' ? 'unassign' : 'assign';
    changeAttributes(
      processing,
      'ASSIGNING',
      task,
      { ...task, assignee, action: action || defaultAction },
      value,
    );
  },
});

/** Claims an unassigned task. Of several concurrent claims, the first wins. */
export const claimUserTask = guarded<'USER_TASK', UserTaskValue>({
  find: (processing, { key }) => findUserTask(processing, key, 'claim'),
  // The permission CLAIM only allows users to claim a task for themselves. Claiming it for somebody else requires UPDATE.
  needs: (task, { value }, granted) =>
    toChangeUserTask(value.assignee === granted.username ? 'CLAIM' : 'UPDATE', task, granted),
  checkForTaskList: (_processing, task, { value }, granted) =>
    assignmentRejection(task, value.assignee, granted),
  process(processing, task, { value }) {
    const { assignee, action } = value;
    if (!checkUnchanging(processing, task, 'claim')) return;
    if (task.assignee !== '' && task.assignee !== assignee) {
      processing.rejectAndRespond('INVALID_STATE', errorMessageOf('TASK_TAKEN', keyToText(task.userTaskKey)));
      return;
    }
    changeAttributes(processing, 'CLAIMING', task, { ...task, assignee, action: action || 'claim' }, value);
  },
});
