/** Whom a user task waits for, from the reserved headers of its job. */
import { RESERVED_HEADER_PREFIX } from '../entities/user-tasks.js';

export interface UserTaskReason {
  readonly kind: 'USER_TASK';
  readonly jobKey: string;
  readonly assignee: string | null;
  readonly candidateGroups: readonly string[];
  readonly candidateUsers: readonly string[];
  readonly dueDate: string | null;
}

export function userTaskReason(jobKey: string, headers: string): UserTaskReason {
  const all = JSON.parse(headers) as Record<string, string | undefined>;
  const header = (name: string) => all[RESERVED_HEADER_PREFIX + name];
  const list = (name: string) => JSON.parse(header(name) ?? '[]') as readonly string[];
  return {
    kind: 'USER_TASK',
    jobKey,
    assignee: header('assignee') ?? null,
    candidateGroups: list('candidateGroups'),
    candidateUsers: list('candidateUsers'),
    dueDate: header('dueDate') ?? null,
  };
}
