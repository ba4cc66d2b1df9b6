/** Who could open a task in the task list after it was handed over to them (spec 32 §4). It needs stored users. */
import type { UserTask } from '@grevy/api';
import type { IdentityData } from '@grevy/identity';
import { ANY_RESOURCE, partsOfPermission, type Permission, type UserTaskProperty } from '@grevy/protocol';
import type { PersonType } from './directory.js';
import { type Holder, membersOf } from './members.js';

export interface Checks {
  readonly checksPermissions: boolean;
  readonly checksTenants: boolean;
}

export class TaskReaders {
  readonly #usernames = new Map<string, ReadonlySet<string>>();

  constructor(
    private readonly data: IdentityData,
    private readonly checks: Checks,
  ) {}

  /** A group can open a task if one of its members can. */
  canOpenAll(type: PersonType, id: string, tasks: readonly UserTask[]): boolean {
    if (type === 'USER') return tasks.every((task) => this.#canOpen(id, { ...task, assignee: id }));
    const members = [...this.#membersOf('GROUP', id)];
    // Afterwards each task names only the group, so one task of each process stands for the others.
    const samples = new Map(tasks.map((task) => [`${task.tenantId} ${task.processDefinitionId}`, task]));
    return [...samples.values()]
      .map((task) => ({ ...task, assignee: null, candidateUsers: [], candidateGroups: [id] }))
      .every((task) => members.some((username) => this.#canOpen(username, task)));
  }

  #canOpen(username: string, task: UserTask): boolean {
    const { checksPermissions, checksTenants } = this.checks;
    if (checksTenants && !this.#membersOf('TENANT', task.tenantId).has(username)) return false;
    if (!checksPermissions) return true;
    const has = (permission: Permission, resource: string) =>
      this.#holdersOf(permission, resource).has(username);
    const readsAs = (property: UserTaskProperty, isNamed: boolean) =>
      isNamed && has('USER_TASK.READ', property);
    const isInGroup = (groupId: string) => this.#membersOf('GROUP', groupId).has(username);
    return (
      has('COMPONENT.ACCESS', 'tasklist') &&
      (has('PROCESS_DEFINITION.READ_USER_TASK', task.processDefinitionId) ||
        readsAs('assignee', task.assignee === username) ||
        readsAs('candidateUsers', task.candidateUsers.includes(username)) ||
        readsAs('candidateGroups', task.candidateGroups.some(isInGroup)))
    );
  }

  #membersOf(type: 'GROUP' | 'TENANT', id: string): ReadonlySet<string> {
    return this.#remembered(`${type} ${id}`, () => [[type, id]]);
  }

  /** @param wanted the ID of a resource, or a property of user tasks */
  #holdersOf(permission: Permission, wanted: string): ReadonlySet<string> {
    return this.#remembered(`${permission} ${wanted}`, () => {
      const [resourceType, permissionType] = partsOfPermission(permission);
      return this.data.authorizations
        .filter((each) => each.resourceType === resourceType && each.permissionTypes.includes(permissionType))
        .filter(({ resource }) =>
          'property' in resource
            ? resource.property === wanted
            : resource.id === ANY_RESOURCE || (resourceType !== 'USER_TASK' && resource.id === wanted),
        )
        .map(({ ownerType, ownerId }) => [ownerType, ownerId]);
    });
  }

  #remembered(name: string, holders: () => readonly Holder[]): ReadonlySet<string> {
    const usernames = this.#usernames.get(name) ?? membersOf(this.data, holders()).usernames;
    this.#usernames.set(name, usernames);
    return usernames;
  }
}
