/** What the person may do with tasks, so that the page offers nothing that would be rejected (spec 32 §4). */
import type { SignedInUser, UserTask } from '@grevy/api';
import { NEEDS } from '../sign-in/needs.js';
import { may, type Needs } from '../sign-in/permissions.js';

/** The signed-in user, or null on a server without sign-in. */
type User = SignedInUser | null;

/** Whether the user may reassign or snooze the task, change its due date and priority, or take it from its assignee. */
export function mayUpdate(user: User, task: UserTask): boolean {
  return isGranted(user, 'UPDATE', task);
}

/** Whether the user may claim the task, or unassign themselves from it. */
export function mayClaim(user: User, task: UserTask): boolean {
  return isGranted(user, 'CLAIM', task) || mayUpdate(user, task);
}

/**
 * Returns the permissions that would let the user complete a task. The page claims an unassigned task before completing it, so a
 * user who may claim the task is treated as its assignee.
 */
export function needsToComplete(user: User, task: UserTask): Needs {
  const assignee = task.assignee ?? (mayClaim(user, task) ? (user?.name ?? null) : null);
  return NEEDS.completeTask(task.processDefinitionId, { ...task, assignee });
}

/**
 * Whether the user may add a note. A note is stored as a variable, so this needs the permission to update the process instance.
 */
export function mayAddNote(user: User, task: UserTask): boolean {
  return may(user, ['PROCESS_DEFINITION', 'UPDATE_PROCESS_INSTANCE', task.processDefinitionId]);
}

/** Whether the person may read tasks that name neither them nor one of their groups. */
export function mayReadAllTasks(user: User): boolean {
  return may(user, ['PROCESS_DEFINITION', 'READ_USER_TASK']) || may(user, ['USER_TASK', 'READ', '*']);
}

/** Whether the workload page is offered. It is useless to a user who may read only their own tasks. */
export function maySeeWorkload(user: User): boolean {
  const ofOwnGroups = { assignee: null, candidateUsers: [], candidateGroups: user?.groups ?? [] };
  return mayReadAllTasks(user) || may(user, ['USER_TASK', 'READ', '*'], ofOwnGroups);
}

function isGranted(user: User, change: 'UPDATE' | 'CLAIM', task: UserTask): boolean {
  return (
    may(user, ['PROCESS_DEFINITION', `${change}_USER_TASK`, task.processDefinitionId]) ||
    may(user, ['USER_TASK', change, '*'], task)
  );
}
