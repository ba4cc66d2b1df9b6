/** Applies USER_TASK events, and the events of other value types that concern a change of a user task (spec 31 §3). */
import {
  EMPTY_DOCUMENT,
  userTaskAttributes,
  type Key,
  type TaskListenerEvent,
  type UserTaskValue,
} from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { NO_CHANGE, type ChangingState, type UserTask, type UserTaskChange } from '../state/user-tasks.js';
import type { Applier } from './applier.js';

/**
 * Returns the applier for CREATING, ASSIGNING, CLAIMING, UPDATING, COMPLETING or CANCELING. CANCELING drops any pending change.
 */
export function userTaskChanging(taskState: ChangingState): Applier<'USER_TASK'> {
  const event = taskState.toLowerCase() as TaskListenerEvent;
  return ({ userTasks, globalListeners }, key, value) => {
    const task = userTasks.native.get(key);
    // For an update of variables, VARIABLE_DOCUMENT UPDATING has already begun the change, so its fields are kept.
    const begun = task !== undefined && taskState === 'UPDATING' ? task.change : NO_CHANGE;
    const change = { ...begun, value, globalListeners: globalListeners.of(event) };
    userTasks.native.put(key, { state: taskState, value: task?.value ?? value, change });
  };
}

/** Applies CREATED, ASSIGNED, UPDATED, and version 1 of MIGRATED, which all store the task without a pending change. */
export const userTaskChanged: Applier<'USER_TASK'> = ({ jobs, userTasks }, key, value) => {
  if (jobs.has(key)) userTasks.jobAttributes.put(key, userTaskAttributes.create(value));
  else userTasks.native.put(key, { state: 'CREATED', value: withoutChange(value), change: NO_CHANGE });
};

/**
 * Applies version 2 of USER_TASK MIGRATED. A pending change of the task, which waits for a listener, continues in the target
 * process.
 */
export const changingTaskMigrated: Applier<'USER_TASK'> = (state, key, value) => {
  const task = state.userTasks.native.getOrThrow(key);
  const { action, changedAttributes, variables } = task.change.value;
  const change = {
    ...task.change,
    value: {
      ...value,
      ...userTaskAttributes.create(task.change.value),
      action,
      changedAttributes,
      variables,
    },
    startedListeners: startedListenersIn(state, task, value),
  };
  state.userTasks.native.put(key, { ...task, value: withoutChange(value), change });
};

/**
 * Returns how many of a task's listeners count as started after a migration. Listeners run in three groups: global ones, those of
 * the model, and further global ones. The target model may have a different number of listeners, so the count is adjusted in
 * order not to skip or repeat a global listener.
 */
function startedListenersIn(state: EngineState, task: UserTask, migrated: UserTaskValue): number {
  const { globalListeners, startedListeners } = task.change;
  const countBeforeLastGlobals = ({ processDefinitionKey, elementId }: UserTaskValue) => {
    const element = state.processModel(processDefinitionKey).elementsById.get(elementId);
    const event = task.state.toLowerCase() as TaskListenerEvent;
    const inModel = element !== undefined && 'task' in element ? element.task.listeners[event] : [];
    return globalListeners.filter(({ afterNonGlobal }) => !afterNonGlobal).length + inModel.length;
  };
  const startedLastGlobals = startedListeners - countBeforeLastGlobals(task.value);
  return startedLastGlobals > 0
    ? countBeforeLastGlobals(migrated) + startedLastGlobals
    : Math.min(startedListeners, countBeforeLastGlobals(migrated));
}

export const userTaskCorrected: Applier<'USER_TASK'> = (state, key, value) => {
  amendChange(state, key, () => ({ value }));
};

export const userTaskChangeDenied: Applier<'USER_TASK'> = ({ userTasks }, key) => {
  userTasks.native.put(key, { ...userTasks.native.getOrThrow(key), state: 'CREATED', change: NO_CHANGE });
};

/** Applies COMPLETED and CANCELED, which both remove the task. */
export const userTaskRemoved: Applier<'USER_TASK'> = ({ userTasks }, key) => {
  userTasks.native.delete(key);
};

export const variablesOfTaskUpdating: Applier<'VARIABLE_DOCUMENT'> = (
  state,
  key,
  { scopeKey, updateSemantics },
) => {
  amendChangeOfElement(state, scopeKey, () => ({ variableDocumentKey: key, updateSemantics }));
};

export function countTaskListener(state: EngineState, elementInstanceKey: Key): void {
  amendChangeOfElement(state, elementInstanceKey, (change) => ({
    startedListeners: change.startedListeners + 1,
  }));
}

export const taskListenerReset: Applier<'PROCESS_INSTANCE_MIGRATION'> = (state, key) =>
  amendChangeOfElement(state, key, (change) => ({ startedListeners: change.startedListeners - 1 }));

/** Resets the listener count of a task's pending change, so that all its listeners run again after an incident (spec 31 §5). */
export function restartTaskListeners(state: EngineState, elementInstanceKey: Key): void {
  if (state.userTasks.ofElement(elementInstanceKey)?.state === 'CREATED') return;
  amendChangeOfElement(state, elementInstanceKey, () => ({ startedListeners: 0 }));
}

type Amendment = (change: UserTaskChange) => Partial<UserTaskChange>;

export function amendChangeOfElement(state: EngineState, elementInstanceKey: Key, amend: Amendment): void {
  const task = state.userTasks.ofElement(elementInstanceKey);
  if (task !== undefined) amendChange(state, task.value.userTaskKey, amend);
}

function amendChange({ userTasks }: EngineState, key: Key, amend: Amendment): void {
  const task = userTasks.native.getOrThrow(key);
  userTasks.native.put(key, { ...task, change: { ...task.change, ...amend(task.change) } });
}

function withoutChange(value: UserTaskValue): UserTaskValue {
  return { ...value, action: '', changedAttributes: [], variables: EMPTY_DOCUMENT };
}
