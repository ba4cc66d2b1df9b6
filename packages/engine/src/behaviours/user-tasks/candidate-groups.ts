/** Replaces the names of groups by their IDs when a user task gets its candidate groups (spec 31 §1, ADR 137). */
import type { UserTaskValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';

/**
 * Replaces group names by group IDs. It returns the same list if there is no name to replace.
 * @param settled the task's existing candidate groups, which are kept even if a group has since been given such a name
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

/** Returns the changed task, with group names resolved in the candidate groups that an update or a correction has added. */
export function withAddedGroupsResolved(
  processing: Processing,
  before: UserTaskValue,
  changed: UserTaskValue,
): UserTaskValue {
  const ids = resolveGroupNames(processing, changed.candidateGroupsList, before.candidateGroupsList);
  return { ...changed, candidateGroupsList: ids };
}
