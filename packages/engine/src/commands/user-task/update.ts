/** USER_TASK UPDATE: a client changes dates, candidates or the priority, or only records an action (spec 31 §4). */
import type { UserTaskValue } from '@grevy/protocol';
import { withAddedGroupsResolved } from '../../behaviours/user-tasks/candidate-groups.js';
import { attributeViolation, withAttributes } from '../../behaviours/user-tasks/user-task-attributes.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded } from '../../permissions/guarded.js';
import { updateRejection } from '../../permissions/task-list-commands.js';
import { toChangeUserTask } from '../../permissions/user-task-permissions.js';
import { changeAttributes, checkUnchanging, expected, findUserTask } from './requested-changes.js';

export const updateUserTask = guarded<'USER_TASK', UserTaskValue>({
  find(processing, { key, value }) {
    const violation = attributeViolation(value);
    if (violation === undefined) return findUserTask(processing, key, 'update');
    return new Rejection('INVALID_ARGUMENT', `${expected('update', key)}, but ${violation}`);
  },
  needs: (task, _command, granted) => toChangeUserTask('UPDATE', task, granted),
  checkForTaskList: (_processing, task, { value }) => updateRejection(task, value),
  process(processing, task, { value }) {
    if (!checkUnchanging(processing, task, 'update')) return;
    const requested = withAttributes(task, value, value.changedAttributes);
    const changed = withAddedGroupsResolved(processing, task, requested);
    changeAttributes(processing, 'UPDATING', task, { ...changed, action: value.action || 'update' }, value);
  },
});
