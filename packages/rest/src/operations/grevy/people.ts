/** The directory of people, and handing a task over to a group (ADR 205, 302). */
import {
  groupAssignmentRequest,
  listedPeople,
  namesRequest,
  peopleRequest,
  recipients,
  recipientsRequest,
  storedNames,
  type UserTask,
} from '@grevy/api';
import { givenKey, type PersonType } from '@grevy/gateway';
import { deletePerson, markAsLeft, markAsReturned } from '@grevy/gateway/commands/people';
import { assignUserTaskToGroup } from '@grevy/gateway/commands/user-tasks';
import {
  type Access,
  perResource,
  scopeOfPermission,
  unlimitedPermissions,
  withScopes,
} from '@grevy/protocol';
import type { Call } from '../../call.js';
import { noSuch } from '../../entity.js';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { MAX_RECIPIENTS, MAX_TASKS_FOR_RECIPIENTS } from '../../limits.js';
import { operation } from '../../operation.js';
import { listPeople } from '../../people/listed-people.js';
import { candidatesAmong, knownPeople, matching } from '../../people/recipients.js';
import { TaskReaders } from '../../people/task-readers.js';
import { READS_USER_TASKS } from '../../permissions.js';
import { invalidArgument } from '../../problem.js';
import { NO_CONTENT, ok } from '../../response.js';
import { commandOperation } from '../../command-operation.js';
import { allOf, isIn } from '../../conditions.js';

export const PEOPLE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/people/names/search',
    summary: 'The stored names of users and groups',
    writes: false,
    permission: 'none',
    body: jsonBody(namesRequest),
    response: ok(storedNames),
    handle: async ({ body }, call) => {
      const directory = await call.services.gateway.people.current();
      const isVisible = directory.visibilityFor(call.access, call.signIn?.groups ?? []);
      const namesOf = (type: PersonType, ids: readonly string[]) =>
        [...new Set(ids)].flatMap((id) => {
          const name = directory.nameOf(type, id);
          return name === null || !isVisible(type, id) ? [] : [{ id, name }];
        });
      return { users: namesOf('USER', body.usernames), groups: namesOf('GROUP', body.groupIds) };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/people/recipients/search',
    summary: 'Search the users and groups to whom the caller can hand these user tasks over',
    writes: false,
    permission: perResource(
      'PROCESS_DEFINITION.UPDATE_USER_TASK',
      'USER_TASK.UPDATE',
      ...READS_USER_TASKS.perResource,
    ),
    body: jsonBody(recipientsRequest),
    response: ok(recipients),
    handle: async ({ body }, call) => {
      const { access, signIn, services } = call;
      const tasks = await updatableTasks(body.userTaskKeys, call);
      const directory = await services.gateway.people.current();
      const { isComplete } = directory;
      const namingTasks = isComplete ? [] : [...tasks, ...(await newestTasks(call))];
      const people = knownPeople(directory, access, signIn?.groups ?? [], namingTasks);
      const limited = await updatableOnlyAsClerk(tasks, call);
      const found = matching(candidatesAmong(people, limited, directory, access), body.search);
      const readers = new TaskReaders(directory, access.permissions.kind === 'granted');
      const items = found.slice(0, MAX_RECIPIENTS).map((person) => ({
        ...person,
        canOpen: readers.canOpenAll(person.type, person.id, tasks),
      }));
      const hasCandidates = limited.some(
        (task) => task.candidateUsers.length + task.candidateGroups.length > 0,
      );
      return { items, hasMore: found.length > MAX_RECIPIENTS, isComplete: isComplete || hasCandidates };
    },
  }),
  operation({
    method: 'POST',
    path: '/grevy/people/search',
    summary: 'Search the directory of people, with their addresses, groups and tenants',
    writes: false,
    permission: perResource('USER.READ'),
    body: optionalJsonBody(peopleRequest),
    response: ok(listedPeople),
    handle: async ({ body }, { access, services }) =>
      listPeople(await services.gateway.people.current(), body, access),
  }),
  commandOperation({
    method: 'PUT',
    path: '/grevy/people/{username}/departure',
    summary: 'Mark a person as having left, which stops mail and assignments and keeps the name',
    command: markAsLeft,
    permission: 'USER.UPDATE',
    resourceId: ({ path }) => path.username,
    request: ({ path: { username } }) => ({ username }),
  }),
  commandOperation({
    method: 'DELETE',
    path: '/grevy/people/{username}/departure',
    summary: 'Remove the mark that a person has left',
    command: markAsReturned,
    permission: 'USER.UPDATE',
    resourceId: ({ path }) => path.username,
    request: ({ path: { username } }) => ({ username }),
  }),
  commandOperation({
    method: 'DELETE',
    path: '/grevy/people/{username}',
    summary: 'Delete the name, address and groups that are remembered from a sign-in at the provider',
    command: deletePerson,
    permission: 'USER.DELETE',
    resourceId: ({ path }) => path.username,
    request: ({ path: { username } }) => ({ username }),
  }),
  operation({
    method: 'POST',
    path: '/grevy/user-tasks/{userTaskKey}/group-assignment',
    summary: 'Make a group the only candidate of a user task and remove its assignee, in one step',
    writes: true,
    permission: assignUserTaskToGroup.permission,
    body: jsonBody(groupAssignmentRequest),
    response: NO_CONTENT,
    handle: async ({ path: { userTaskKey }, body: { groupId, expected } }, call) => {
      await checkGroupExists(groupId, call);
      await call.send(assignUserTaskToGroup, { userTaskKey: givenKey(userTaskKey), groupId, expected });
    },
  }),
];

/**
 * Checks that a group exists.
 * @throws Problem if it does not, with the same message for a group of another tenant
 */
async function checkGroupExists(groupId: string, call: Call): Promise<void> {
  const { people, settings } = call.services.gateway;
  // The check is done only if Grevy stores the groups itself. An identity provider may have groups that Grevy does not know,
  // because none of their members has signed in yet.
  if (settings.authentication.mode !== 'basic') return;
  const directory = await people.current();
  const isVisible = directory.visibilityFor(call.withAllPermissions().access, []);
  if (!directory.ids('GROUP').has(groupId) || !isVisible('GROUP', groupId))
    throw invalidArgument(
      `Expected to hand the task over to the group '${groupId}', but there is no such group.`,
    );
}

/**
 * Returns the tasks with the given keys.
 * @throws Problem if there are no keys, or the caller may not update one of the tasks
 */
async function updatableTasks(keys: readonly string[], call: Call): Promise<readonly UserTask[]> {
  if (keys.length === 0) throw invalidArgument('No userTaskKeys provided.');
  const items = await findUpdatable(keys, call, call.access);
  const found = new Set(items.map(({ userTaskKey }) => userTaskKey));
  const missing = keys.find((key) => !found.has(key));
  if (missing !== undefined) throw noSuch('user-tasks', missing);
  return items;
}

async function updatableOnlyAsClerk(tasks: readonly UserTask[], call: Call): Promise<readonly UserTask[]> {
  const permissions = unlimitedPermissions(call.access.permissions);
  if (permissions === call.access.permissions) return [];
  const keys = tasks.map(({ userTaskKey }) => userTaskKey);
  const unlimited = await findUpdatable(keys, call, { ...call.access, permissions });
  const unlimitedKeys = new Set(unlimited.map(({ userTaskKey }) => userTaskKey));
  return tasks.filter(({ userTaskKey }) => !unlimitedKeys.has(userTaskKey));
}

async function findUpdatable(
  keys: readonly string[],
  call: Call,
  access: Access,
): Promise<readonly UserTask[]> {
  const readModel = await call.readModel();
  const page = { kind: 'offset', from: 0, limit: keys.length } as const;
  const query = { filter: isIn('userTaskKey', keys), sort: [], maxTotal: 0, page };
  return (await readModel.search('user-tasks', query, readingWhatItUpdates(access))).items;
}

/**
 * Returns the caller's access with the permissions to update tasks in place of those to read them. A search with it finds exactly
 * the tasks that the caller may update.
 */
function readingWhatItUpdates(access: Access): Access {
  const { permissions } = access;
  if (permissions.kind === 'all') return access;
  const onProcesses = scopeOfPermission(permissions, 'PROCESS_DEFINITION.UPDATE_USER_TASK');
  return {
    ...access,
    permissions: withScopes(permissions, [
      ['PROCESS_DEFINITION.READ_USER_TASK', onProcesses],
      ['USER_TASK.READ', scopeOfPermission(permissions, 'USER_TASK.UPDATE')],
    ]),
  };
}

async function newestTasks(call: Call): Promise<readonly UserTask[]> {
  const readModel = await call.readModel();
  const page = { kind: 'offset', from: 0, limit: MAX_TASKS_FOR_RECIPIENTS } as const;
  const sort = [{ field: 'creationDate', order: 'DESC' }] as const;
  const query = { filter: allOf(), sort, maxTotal: 0, page };
  return (await readModel.search('user-tasks', query, call.access)).items;
}
