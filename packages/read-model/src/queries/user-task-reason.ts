/** Describes the wait state of a user task. */
import type { UserTaskReason } from '@grevy/api';
import type { UserTaskRow } from '../entities/user-tasks/row.js';
import { dateOf, keyTextOf } from './result-rows.js';

export interface TaskColumns extends Pick<
  UserTaskRow,
  'assignee' | 'candidateGroups' | 'candidateUsers' | 'dueMs'
> {
  readonly task: number;
}

export function userTaskReason(row: TaskColumns): UserTaskReason {
  const list = (json: string | null) => JSON.parse(json ?? '[]') as readonly string[];
  return {
    kind: 'USER_TASK',
    jobKey: keyTextOf(row.task),
    assignee: row.assignee,
    candidateGroups: list(row.candidateGroups),
    candidateUsers: list(row.candidateUsers),
    dueDate: dateOf(row.dueMs),
  };
}
