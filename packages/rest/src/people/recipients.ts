/** Finds the users and groups to whom a task can be handed over. */
import type { Recipient, UserTask } from '@grevy/api';
import { containsWords, wordsIn } from '@grevy/api/search';
import type { PeopleDirectory, PersonType } from '@grevy/gateway';
import { clerkMayAssign } from '@grevy/identity';
import type { Access } from '@grevy/protocol';

export interface Named extends Omit<Recipient, 'canOpen'> {
  /** The e-mail address, if the search may match it. */
  readonly email?: string | null;
}

/**
 * Returns the people in the directory whom the caller may see. Other people whom the tasks name are included with only their IDs.
 * With an identity provider, a username counts as a person only after a sign-in.
 */
export function knownPeople(
  directory: PeopleDirectory,
  access: Access,
  ownGroupIds: readonly string[],
  tasks: readonly UserTask[],
): readonly Named[] {
  const isVisible = directory.visibilityFor(access, ownGroupIds);
  const ofType = (type: PersonType, otherIds: readonly string[]): readonly Named[] => {
    const visible = new Set([...directory.ids(type)].filter((id) => isVisible(type, id)));
    return [...new Set([...visible, ...otherIds])].map((id) => ({
      type,
      id,
      name: visible.has(id) ? directory.nameOf(type, id) : null,
    }));
  };
  const usernames = tasks
    .flatMap(({ assignee, candidateUsers }) => candidateUsers.concat(assignee ?? []))
    .filter((username) => !directory.hasLeft(username));
  const groupIds = tasks.flatMap(({ candidateGroups }) => candidateGroups);
  const users = ofType('USER', usernames).filter(({ id }) => !directory.isUnknownAtProvider(id));
  return [...users, ...ofType('GROUP', [...ownGroupIds, ...groupIds])];
}

/** Selects the people to whom a clerk may hand all of these tasks over. */
export function candidatesAmong(
  people: readonly Named[],
  tasks: readonly UserTask[],
  directory: PeopleDirectory,
  { permissions }: Access,
): readonly Named[] {
  if (tasks.length === 0 || permissions.kind === 'all') return people;
  return people.filter(({ type, id }) => {
    const username = type === 'USER' ? id : undefined;
    const { groupIds, tenantIds } =
      type === 'USER' && id !== permissions.username
        ? directory.assigneeOf(id)
        : { groupIds: type === 'USER' ? permissions.groups : [id], tenantIds: undefined };
    return tasks.every(
      ({ candidateUsers: candidateUsersList, candidateGroups: candidateGroupsList, tenantId }) =>
        clerkMayAssign({ candidateUsersList, candidateGroupsList }, { username, groupIds }) &&
        tenantIds?.includes(tenantId) !== false,
    );
  });
}

/**
 * Selects the people whose name, ID or address has every word, whatever its case and accents. An exact ID comes first, then names that begin
 * with the first word.
 */
export function matching(people: readonly Named[], search: string): readonly Named[] {
  const hasWords = containsWords(search);
  const [first] = wordsIn(search);
  return people
    .filter(({ name, id, email }) => hasWords(name ?? '', id, email ?? ''))
    .map((person) => {
      const label = person.name ?? person.id;
      const rank = person.id === search.trim() ? 0 : first?.spanIn(label)?.[0] === 0 ? 1 : 2;
      return { person, label, rank };
    })
    .sort((one, other) => one.rank - other.rank || one.label.localeCompare(other.label, 'en'))
    .map(({ person }) => person);
}
