/** Finds the users and groups to whom a task can be handed over. */
import type { Recipient, UserTask } from '@grevy/api';
import { folded } from '@grevy/api/search';
import { clerkMayAssign, type IdentityData } from '@grevy/identity';
import type { Directory } from './directory.js';

export type Named = Omit<Recipient, 'canOpen'>;

/** Where the server stores everybody, a membership of a user who does not exist names nobody. */
export function storedPeople(directory: Directory, { users, groups }: IdentityData): readonly Named[] {
  const stored = {
    USER: new Set(users.map(({ username }) => username)),
    GROUP: new Set(groups.map(({ id }) => id)),
  };
  return entriesOf(directory).filter(({ type, id }) => stored[type].has(id));
}

/** Those of the directory, and those whom these tasks name. */
export function knownPeople(directory: Directory, tasks: readonly UserTask[]): readonly Named[] {
  const unnamed = (ids: readonly string[]) => ids.map((id) => [id, null] as const);
  const usernames = tasks.flatMap(({ assignee, candidateUsers }) => candidateUsers.concat(assignee ?? []));
  return entriesOf({
    USER: new Map([...unnamed(usernames), ...directory.USER]),
    GROUP: new Map([...unnamed(tasks.flatMap(({ candidateGroups }) => candidateGroups)), ...directory.GROUP]),
  });
}

/** Those to whom a clerk may hand all of these tasks over. */
export function candidatesAmong(
  people: readonly Named[],
  tasks: readonly UserTask[],
  groupsOfUsers: ReadonlyMap<string, readonly string[]>,
): readonly Named[] {
  return people.filter(({ type, id }) => {
    const recipient =
      type === 'USER'
        ? { username: id, groupIds: groupsOfUsers.get(id) ?? [] }
        : { username: undefined, groupIds: [id] };
    return tasks.every(({ candidateUsers: candidateUsersList, candidateGroups: candidateGroupsList }) =>
      clerkMayAssign({ candidateUsersList, candidateGroupsList }, recipient),
    );
  });
}

/** Those whose name or ID has every word, whatever its case and accents. An exact ID is first, then names that begin with the text. */
export function matching(people: readonly Named[], search: string): readonly Named[] {
  const text = folded(search.trim());
  const words = text.split(/\s+/);
  return people
    .map((person) => {
      const label = person.name ?? person.id;
      const searched = folded(`${label} ${person.id}`);
      const rank = person.id === search.trim() ? 0 : searched.startsWith(text) ? 1 : 2;
      return { person, label, searched, rank };
    })
    .filter(({ searched }) => words.every((word) => searched.includes(word)))
    .sort((one, other) => one.rank - other.rank || one.label.localeCompare(other.label, 'en'))
    .map(({ person }) => person);
}

function entriesOf(directory: Directory): readonly Named[] {
  return (['USER', 'GROUP'] as const).flatMap((type) =>
    [...directory[type]].map(([id, name]) => ({ type, id, name })),
  );
}
