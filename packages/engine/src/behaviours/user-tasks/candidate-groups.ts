/** Replaces the names of groups by their IDs when a user task gets its candidate groups (spec 31 §1, ADR 137). */
import type { UserTaskValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';

/**
 * Returns the same list if it has no name to replace.
 * @param settled the candidate groups that the task has already, which a later name of a group must not redirect
 */
export function resolveGroupNames(
  { state, environment }: Processing,
  candidateGroups: readonly string[],
  settled: readonly string[] = [],
): readonly string[] {
  if (environment.resolvesGroupNames === false) return candidateGroups;
  const ids = candidateGroups.map((text) => {
    const groupId = state.groupNames.idOfName(text);
    return groupId === undefined || settled.includes(text) ? text : groupId;
  });
  return ids.every((id, index) => id === candidateGroups[index]) ? candidateGroups : [...new Set(ids)];
}

/** The task after an update or a correction, with the candidate groups resolved that the change has added. */
export function withAddedGroupsResolved(
  processing: Processing,
  before: UserTaskValue,
  changed: UserTaskValue,
): UserTaskValue {
  const ids = resolveGroupNames(processing, changed.candidateGroupsList, before.candidateGroupsList);
  return { ...changed, candidateGroupsList: ids };
}
