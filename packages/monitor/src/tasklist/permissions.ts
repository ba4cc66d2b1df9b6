/** What the person may do to a task besides working on it, so that the page offers nothing that would be rejected (spec 32 §4). */
import type { SignedInUser, UserTask } from '@grevy/api';

/** Handing over, snoozing, planning, and taking a task away from somebody else. */
export function mayUpdate(user: SignedInUser | null, task: UserTask): boolean {
  if (user === null) return true;
  const namesUser = {
    assignee: task.assignee === user.name,
    candidateUsers: task.candidateUsers.includes(user.name),
    candidateGroups: task.candidateGroups.some((group) => user.groups.includes(group)),
  };
  const { tasksOf, tasksNamingUserIn } = user.mayUpdate;
  return includesProcess(tasksOf, task) || tasksNamingUserIn.some((property) => namesUser[property]);
}

/** A note is a variable of the task's instance. */
export function mayAddNote(user: SignedInUser | null, task: UserTask): boolean {
  return user === null || includesProcess(user.mayUpdate.instancesOf, task);
}

function includesProcess(processIds: readonly string[], { processDefinitionId }: UserTask): boolean {
  return processIds.includes('*') || processIds.includes(processDefinitionId);
}
