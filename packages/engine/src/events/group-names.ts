/** GROUP_NAMES events (ADR 137). */
import type { NamedGroup, UserTaskValue } from '@grevy/protocol';
import type { Applier } from './applier.js';

export const groupNamesChanged: Applier<'GROUP_NAMES'> = (state, key, value) => {
  state.groupNames.change(key, value);
};

export const groupNamesCopied: Applier<'GROUP_NAMES'> = (state, _key, { groups }) => {
  state.groupNames.put(groups);
};

/**
 * Replaces the names of a user task's candidate groups by their IDs, while a change of the task waits for listeners. Both the
 * task and the pending change are updated, so that the task has IDs whether the listeners allow or deny the change.
 */
export const changingTaskResolved: Applier<'GROUP_NAMES'> = ({ userTasks }, key, { groups }) => {
  const task = userTasks.native.getOrThrow(key);
  const change = { ...task.change, value: withIds(task.change.value, groups) };
  userTasks.native.put(key, { ...task, value: withIds(task.value, groups), change });
};

function withIds(task: UserTaskValue, groups: readonly NamedGroup[]): UserTaskValue {
  const ids = task.candidateGroupsList.map(
    (text) => groups.find(({ name }) => name === text)?.groupId ?? text,
  );
  return { ...task, candidateGroupsList: [...new Set(ids)] };
}
