/** USER_TASK UPDATE: a client changes dates, candidates or the priority, or only records an action (spec 31 §4). */
import { withAddedGroupsResolved } from '../../behaviours/candidate-groups.js';
import { attributeViolation, withAttributes } from '../../behaviours/user-task-attributes.js';
import type { CommandHandler } from '../handler.js';
import { changeAttributes, expected, userTaskFor } from './requested-changes.js';

export const updateUserTask: CommandHandler<'USER_TASK'> = {
  process(processing, { key, value }) {
    const violation = attributeViolation(value);
    if (violation !== undefined) {
      processing.rejectAndRespond('INVALID_ARGUMENT', `${expected('update', key)}, but ${violation}`);
      return;
    }
    const task = userTaskFor(processing, key, 'update');
    if (task === undefined) return;
    const requested = withAttributes(task, value, value.changedAttributes);
    const changed = withAddedGroupsResolved(processing, task, requested);
    changeAttributes(processing, 'UPDATING', task, { ...changed, action: value.action || 'update' });
  },
};
