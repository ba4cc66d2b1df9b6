// What the directory of people discloses, and to whom (ADR 205).
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { Company } from '@grevy/test-support/server/company';
import { apiForTest, startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { FULL_ACCESS, withScopes } from '@grevy/protocol';
import { PeopleDirectory } from '@grevy/gateway';

const company = await Company.start();
/** A provider may have further people and groups. */
const isComplete = company.providerUrl === undefined;
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const MODEL = modelToXml(`process review
  start: startEvent
  task: userTask native=true candidateGroups="sales" assignee="earlier"
  flow: start -> task`);

let api;
let userTaskKeys: readonly string[];
const call = (username: string, method: string, path: string, body?: object) =>
  send(api, method, path, { headers: company.headersOf(username), body });
const manage = async (method: string, path: string, body?: object) =>
  expect((await call('ann', method, path, body)).status).toBeLessThan(300);
const recipients = (username: string, search = '') =>
  call(username, 'POST', '/grevy/people/recipients/search', { userTaskKeys, search });

async function startTask(server, headers = {}): Promise<readonly string[]> {
  const tenantId = '<default>';
  await deployed(server, MODEL, 'review.bpmn', headers, tenantId);
  await send(server, 'POST', '/process-instances', {
    headers,
    body: { processDefinitionId: 'review', tenantId },
  });
  const tasks = async () => (await send(server, 'POST', '/user-tasks/search', { headers })).body.items;
  await vi.waitFor(async () => expect(await tasks()).toMatchObject([{ assignee: 'earlier' }]), 20_000);
  return [(await tasks())[0].userTaskKey];
}

beforeAll(async () => {
  api = await startConfiguredApi(
    company.environment({
      CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: 'true',
      [`${INITIAL}_USERS_0_USERNAME`]: 'ann',
      [`${INITIAL}_USERS_0_PASSWORD`]: 'ann',
      [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'ann',
    }),
  );
  const names = { clerk: 'Carla Clerk', jm: 'Jörg Müller', guest: 'Gus Guest', far: 'Fay Far' };
  for (const [username, name] of Object.entries(names))
    await company.addUser(api, company.headersOf('ann'), {
      username,
      name,
      password: username,
      email: `${username}@example.com`,
    });
  for (const groupId of ['sales', 'empty', 'abroad'])
    await manage('POST', '/groups', { groupId, name: `The ${groupId}` });
  await manage('POST', '/tenants', { tenantId: 'other', name: 'Other' });
  for (const membership of [
    ...['/groups/sales/users/clerk', '/groups/sales/users/jm', '/roles/task-worker/groups/sales'],
    ...['/tenants/<default>/users/guest', '/tenants/<default>/groups/empty'],
    ...['/groups/abroad/users/far', '/tenants/other/groups/abroad'],
  ])
    await manage('PUT', membership);
  const grant = (ownerType: string, ownerId: string, rest: object) =>
    manage('POST', '/authorizations', { ownerType, ownerId, ...rest });
  await grant('GROUP', 'sales', {
    resourceType: 'COMPONENT',
    resourceId: 'tasklist',
    permissionTypes: ['ACCESS'],
  });
  await grant('USER', 'clerk', {
    resourceType: 'USER_TASK',
    resourcePropertyName: 'candidateGroups',
    permissionTypes: ['UPDATE'],
  });
  userTaskKeys = await startTask(api, company.headersOf('ann', 'ann'));
}, 60_000);
afterAll(() => api.stop());

it('gives a signed-in person the names of those who share a tenant, and nothing else about them', async () => {
  const body = { usernames: ['jm', 'far', 'nobody'], groupIds: ['sales', 'abroad'] };
  const names = async (username: string) =>
    (await call(username, 'POST', '/grevy/people/names/search', body)).body;
  expect(await names('guest')).toEqual({
    users: [{ id: 'jm', name: 'Jörg Müller' }],
    groups: [{ id: 'sales', name: 'The sales' }],
  });
  expect(await names('far')).toEqual({
    users: [{ id: 'far', name: 'Fay Far' }],
    groups: [{ id: 'abroad', name: 'The abroad' }],
  });
  expect((await send(api, 'POST', '/grevy/people/names/search', { body })).status).toBe(401);
});

it('gives a client only the names that it may read', () => {
  const users = ['one', 'two'].map((username) => ({ username, name: username.toUpperCase() }));
  const data = {
    users,
    groups: [{ id: 'sales', name: 'Sales' }],
    memberships: [],
    authorizations: [],
    mappingRules: [],
  };
  const permissions = withScopes({ kind: 'granted', grants: {}, username: undefined, groups: [] }, [
    ['USER.READ', { resourceIds: ['two'], properties: [] }],
  ]);
  const access = { ...FULL_ACCESS, sender: { kind: 'client', name: 'robot' }, permissions };
  const isVisible = new PeopleDirectory(data, new Map(), { authentication: { mode: 'basic' } }).visibilityFor(
    access,
    [],
  );
  expect([isVisible('USER', 'one'), isVisible('USER', 'two'), isVisible('GROUP', 'sales')]).toEqual([
    false,
    true,
    false,
  ]);
});

it('offers a clerk everybody of their tenants, and says who could open the task', async () => {
  expect((await recipients('clerk')).body).toEqual({
    items: [
      { type: 'USER', id: 'ann', name: isComplete ? null : 'ann', canOpen: true },
      { type: 'USER', id: 'clerk', name: 'Carla Clerk', canOpen: true },
      { type: 'USER', id: 'guest', name: 'Gus Guest', canOpen: false },
      { type: 'USER', id: 'jm', name: 'Jörg Müller', canOpen: true },
      { type: 'GROUP', id: 'empty', name: 'The empty', canOpen: isComplete ? false : null },
      { type: 'GROUP', id: 'sales', name: 'The sales', canOpen: true },
    ],
    hasMore: false,
    isComplete,
  });
  expect((await recipients('clerk', 'muller JO')).body.items).toMatchObject([{ id: 'jm' }]);
});

it('lets nobody search who may not hand the task over', async () => {
  expect((await recipients('jm')).status).toBe(403);
  expect((await recipients('far')).status).toBe(404);
  const body = { userTaskKeys: [] };
  expect((await call('guest', 'POST', '/grevy/people/recipients/search', body)).status).toBe(400);
});

it(
  'offers members and earlier assignees where users do not sign in with a password, twenty at most',
  { tags: 'long' },
  async () => {
    const open = await apiForTest({});
    const keys = await startTask(open);
    const search = async (text: string) =>
      (
        await send(open, 'POST', '/grevy/people/recipients/search', {
          body: { userTaskKeys: keys, search: text },
        })
      ).body;
    await send(open, 'POST', '/groups', { body: { groupId: 'team', name: 'Team' } });
    for (let count = 0; count < 21; count += 1) {
      await send(open, 'POST', '/users', { body: { username: `member${count}`, password: 'a password' } });
      await send(open, 'PUT', `/groups/team/users/member${count}`);
    }
    expect(await search('l')).toEqual({
      items: [
        { type: 'USER', id: 'earlier', name: null, canOpen: null },
        { type: 'GROUP', id: 'sales', name: null, canOpen: null },
      ],
      hasMore: false,
      isComplete: false,
    });
    expect(await search('member')).toMatchObject({ items: { length: 20 }, hasMore: true });
  },
);

it('hands a task over to a group for a clerk who may update it only as its candidate', async () => {
  const task = `/user-tasks/${userTaskKeys[0]}`;
  const reassign = async (username: string, groupId: string) =>
    (await call(username, 'POST', `/grevy${task}/group-assignment`, { groupId })).status;
  const groupsOf = async (username: string) =>
    (await call(username, 'GET', '/grevy/workload')).body.groups.map(({ candidateGroup }) => candidateGroup);
  expect([await groupsOf('clerk'), await groupsOf('guest')]).toEqual([['sales'], []]);
  expect(await reassign('jm', 'empty')).toBe(403);
  if (isComplete)
    expect([await reassign('clerk', 'typo'), await reassign('clerk', 'abroad')]).toEqual([400, 400]);
  expect((await call('clerk', 'PATCH', task, { action: 'grevy:group-assignment' })).status).toBe(400);

  expect(await reassign('clerk', 'empty')).toBe(204);

  await expect
    .poll(async () => (await call('ann', 'GET', task)).body)
    .toMatchObject({ assignee: null, candidateGroups: ['empty'] });
  expect([await groupsOf('clerk'), await groupsOf('ann')]).toEqual([[], ['empty']]);
  const filter = { result: 'SUCCESS' };
  expect((await call('ann', 'POST', `${task}/audit-logs/search`, { filter })).body.items).toMatchObject([
    { operationType: 'ASSIGN', actorId: 'clerk', relatedEntityType: 'GROUP', relatedEntityKey: 'empty' },
  ]);
});

it('lets a clerk hand a task over only to a candidate who has its tenant', async () => {
  const task = `/user-tasks/${userTaskKeys[0]}`;
  await manage('PUT', '/groups/abroad/users/guest');
  await manage('POST', '/grevy/ready-roles', { role: 'clerk', ownerType: 'GROUP', ownerId: 'abroad' });
  await manage('PATCH', task, { changeset: { candidateGroups: ['abroad'] } });
  const assign = () => call('guest', 'POST', `${task}/assignment`, { assignee: 'far' });

  expect((await assign()).body).toMatchObject({
    status: 403,
    detail: expect.stringContaining("the tenant '<default>'"),
  });
  expect((await recipients('guest', 'far')).body.items).toEqual([]);

  await manage('PUT', '/tenants/<default>/users/far');
  expect((await recipients('guest', 'far')).body.items).toMatchObject([{ id: 'far' }]);
  expect((await assign()).status).toBe(204);
});
