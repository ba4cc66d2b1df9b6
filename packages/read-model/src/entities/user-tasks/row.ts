/** The rows of native and job-based user tasks. `storage/schema.ts` explains the columns that many tables have. */
import { STORED_USER_TASK_STATES } from '@grevy/api/stored-states';
import type { TableDescription } from '../../storage/row-table.js';

export interface UserTaskTables {
  readonly userTasks: UserTaskRow;
  readonly openTaskCandidates: OpenTaskCandidateRow;
}

export const USER_TASK_STATES = STORED_USER_TASK_STATES;

export type UserTaskState = (typeof USER_TASK_STATES)[number];

/** The states in which a task appears in inboxes. A task stays in an inbox while listeners check a change to it. */
export const WORKABLE_STATES: readonly UserTaskState[] = ['CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING'];

export function hasEnded(state: UserTaskState | undefined): boolean {
  return state === 'COMPLETED' || state === 'CANCELED';
}

export interface UserTaskRow {
  readonly key: number;
  readonly instance: number;
  readonly elementInstance: number;
  readonly element: number;
  readonly createdMs: number;
  readonly form: number | null;
  readonly externalForm: string | null;
  readonly headers: string | null;
  readonly state: number;
  readonly endedMs: number | null;
  readonly assignee: string | null;
  readonly candidateGroups: string | null;
  readonly candidateUsers: string | null;
  readonly priority: number;
  /** The due date as it was given, with its offset. */
  readonly dueDate: string | null;
  readonly dueMs: number | null;
  readonly followUpMs: number | null;
}

export const USER_TASKS_TABLE: TableDescription<UserTaskRow> = {
  name: 'userTasks',
  fixed: ['instance', 'elementInstance', 'element', 'createdMs', 'form', 'externalForm', 'headers'],
  changing: [
    'state',
    'endedMs',
    'assignee',
    'candidateGroups',
    'candidateUsers',
    'priority',
    'dueDate',
    'dueMs',
    'followUpMs',
  ],
};

/** A candidate user or a candidate group of an open task. */
export interface OpenTaskCandidateRow {
  readonly isUser: number;
  readonly name: string;
  readonly task: number;
}
