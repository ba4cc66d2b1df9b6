/** Whom a user task waits for. */
import type { UserTaskReason } from '@grevy/api';
import type { SqlRow } from '../storage/sqlite.js';
import { dateOf, keyTextOf } from './result-rows.js';

/** @param row with the columns of the task, and its key as `task` */
export function userTaskReason(row: SqlRow): UserTaskReason {
  const text = (column: string) => (row[column] === null ? null : String(row[column]));
  const list = (column: string) => JSON.parse(text(column) ?? '[]') as readonly string[];
  return {
    kind: 'USER_TASK',
    jobKey: keyTextOf(row['task']) ?? '',
    assignee: text('assignee'),
    candidateGroups: list('candidateGroups'),
    candidateUsers: list('candidateUsers'),
    dueDate: dateOf(row['dueMs']),
  };
}
