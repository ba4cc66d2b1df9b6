/** Projects USER_TASK events, and the JOB events of job-based user tasks (spec 31 §8). */
import {
  EMPTY_DOCUMENT,
  epochMsOfTaskDate,
  type JobValue,
  USER_TASK_JOB_TYPE,
  USER_TASK_STATE_AFTER,
  type UserTaskAttributes,
  userTaskOfHeaders,
  type UserTaskOfJob,
} from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import { JOB_STATES } from '../jobs/row.js';
import { noteAssignment } from '../usage/projection.js';
import { hasEnded, USER_TASK_STATES, type UserTaskRow, type UserTaskState } from './row.js';

export type UserTaskEvents = 'USER_TASK' | 'JOB';

export function projectUserTasks(tables: Tables): Projector<UserTaskEvents> {
  return {
    USER_TASK: (event) => applyUserTask(tables, event),
    JOB: ({ key, value }) => followJob(tables, key, value),
  };
}

export function applyUserTask(
  tables: Tables,
  { key, intent, value, timestamp }: ProjectedEvent<'USER_TASK'>,
): void {
  const { userTasks } = tables;
  const known = userTasks.find(key);
  // A task that waits for a listener keeps its state when it is migrated.
  const keptState = intent === 'MIGRATED' && known !== undefined ? USER_TASK_STATES[known.state] : undefined;
  // An event that begins a transition, such as ASSIGNING, changes only the state. The other columns change when it ends.
  const state = keptState ?? (USER_TASK_STATE_AFTER as Partial<Record<string, UserTaskState>>)[intent];
  if (state === undefined) return;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  const columns = { state: USER_TASK_STATES.indexOf(state), endedMs: hasEnded(state) ? timestamp : null };
  if (known !== undefined && intent !== 'MIGRATED') {
    userTasks.change(known, state.endsWith('ING') ? columns : { ...columns, ...attributeColumns(value) });
    return;
  }
  // The record already names the assignee from the model, but the assignment happens only after the task is created. So the task
  // is stored as unassigned while it is being created, or if it is canceled before that.
  const isUnassigned = state === 'CREATING' || (state === 'CANCELING' && known?.assignee === null);
  userTasks.put({
    key,
    instance: value.processInstanceKey,
    elementInstance: value.elementInstanceKey,
    element: tables.elements.idOf(value.processDefinitionKey, value.elementId),
    createdMs: value.creationTimestamp > 0 ? value.creationTimestamp : (known?.createdMs ?? 0),
    ...taskColumns(isUnassigned ? { ...value, assignee: '' } : value),
    ...columns,
  });
}

/** Updates a job-based user task. The row of its job must have been updated before. */
export function followJob(
  tables: Tables,
  jobKey: number,
  value: JobValue,
  { countsUsage } = { countsUsage: true },
): void {
  const job = value.type === USER_TASK_JOB_TYPE ? tables.jobs.find(jobKey) : undefined;
  if (job === undefined) return;
  const { key, instance, elementInstance, element, createdMs, endedMs } = job;
  const endedAs = JOB_STATES[job.state] === 'COMPLETED' ? 'COMPLETED' : 'CANCELED';
  const state = USER_TASK_STATES.indexOf(endedMs === null ? 'CREATED' : endedAs);
  const stored = tables.userTasks.find(key);
  const known = stored ?? taskColumns(userTaskOfHeaders(value.customHeaders));
  if (countsUsage && stored === undefined && known.assignee !== null)
    noteAssignment(tables, value.tenantId, known.assignee, createdMs);
  // The form is read from the job's headers again after a migration, which may have replaced an embedded form.
  const form = JOB_STATES[job.state] === 'MIGRATED' && formColumns(userTaskOfHeaders(value.customHeaders));
  tables.userTasks.put({
    ...known,
    ...form,
    key,
    instance,
    elementInstance,
    element,
    createdMs,
    state,
    endedMs,
  });
}

function formColumns({ formKey, externalFormReference }: UserTaskOfJob) {
  return { form: keyOrNull(formKey), externalForm: externalFormReference || null };
}

function taskColumns(task: UserTaskOfJob) {
  return {
    ...formColumns(task),
    headers: task.customHeaders === EMPTY_DOCUMENT ? null : task.customHeaders,
    ...attributeColumns(task),
  };
}

export function attributeColumns(task: UserTaskAttributes) {
  const list = (names: readonly string[]) => (names.length === 0 ? null : JSON.stringify(names));
  return {
    assignee: task.assignee || null,
    candidateGroups: list(task.candidateGroupsList),
    candidateUsers: list(task.candidateUsersList),
    priority: task.priority,
    dueDate: task.dueDate || null,
    dueMs: epochMsOfTaskDate(task.dueDate),
    followUpMs: epochMsOfTaskDate(task.followUpDate),
  } satisfies Partial<UserTaskRow>;
}
