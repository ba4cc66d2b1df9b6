/**
 * USER_TASK COMPLETE_TASK_LISTENER and DENY_TASK_LISTENER: apply a listener's result (spec 31 §5). Both are processed inside the
 * completion of the listener's job, so the task's change is still pending.
 */
import { withAddedGroupsResolved } from '../../behaviours/user-tasks/candidate-groups.js';
import { differingAttributes, withAttributes } from '../../behaviours/user-tasks/user-task-attributes.js';
import { continueChange, denyChange } from '../../behaviours/user-tasks/user-task-lifecycle.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { CommandHandler } from '../handler.js';
import { noteDeniedUpdate } from '../process-instance-migration/denied-update.js';

export const completeTaskListener: CommandHandler<'USER_TASK'> = {
  process(processing, { key, value }) {
    const { state } = processing;
    const pending = state.userTasks.native.getOrThrow(key).change.value;
    const requested = withAttributes(pending, value, value.changedAttributes);
    const corrected = withAddedGroupsResolved(processing, pending, requested);
    const changedAttributes = differingAttributes(pending, corrected);
    if (changedAttributes.length > 0)
      processing.event('USER_TASK', 'CORRECTED', key, { ...corrected, changedAttributes });
    const instance = state.instanceOf(pending.elementInstanceKey);
    continueChange(contextOf(processing, ELEMENTS, instance.key, instance.value));
  },
};

export const denyTaskListener: CommandHandler<'USER_TASK'> = {
  process(processing, { key, value }) {
    const task = processing.state.userTasks.native.getOrThrow(key);
    denyChange(processing, task, value.deniedReason);
    const instance = processing.state.instanceOf(task.value.elementInstanceKey);
    noteDeniedUpdate(contextOf(processing, ELEMENTS, instance.key, instance.value), task);
  },
};
