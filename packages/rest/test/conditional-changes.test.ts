// A request with a condition changes no more than its sender has read.
import { expect, it } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { orderScene } from './order-scene.js';

const filter = { processDefinitionId: 'order' };

it('limits a batch operation to the items of a snapshot, on all partitions', async () => {
  const { post, start, search } = await orderScene();
  const snapshotOf = async () =>
    (await post('/grevy/process-instances/cancellation/count', { filter, includeSnapshot: true })).body;
  const empty = await snapshotOf();
  const [ended] = await Promise.all(Array.from({ length: 7 }, () => start('order')));
  const { count, snapshot } = await snapshotOf();
  await post(`/process-instances/${ended}/cancellation`);
  const later = await start('order');
  const itemsOf = async (given) => {
    const { body } = await post('/process-instances/cancellation', { filter, snapshot: given });
    const { items } = await search('batch-operation-items', { batchOperationKey: body.batchOperationKey });
    return items.map(({ itemKey }) => itemKey);
  };

  expect(await itemsOf(empty.snapshot)).toEqual([]);
  for (const wrong of ['', 'v1.', 'v1.-1', '12'])
    expect((await post('/process-instances/cancellation', { filter, snapshot: wrong })).status).toBe(400);
  const items = await itemsOf(snapshot);
  expect([count, items.length, items.includes(later)]).toEqual([7, 6, false]);
});

it.each(['native=true', ''])(
  'changes a task (%s) only as it was read, and accepts a repetition',
  async (kind) => {
    const { server, post, deploy, start, search } = await orderScene();
    await deploy(`process review
    start: startEvent
    task: userTask ${kind} candidateGroups=sales
    f1: start -> task`);
    await start('review');
    const read = async () => (await search('user-tasks')).items[0];
    const path = `/user-tasks/${(await read()).userTaskKey}`;
    const patch = (body) => send(server, 'PATCH', path, { body });
    await patch({ changeset: { dueDate: '2030-01-02T03:04:05.123456+02:00[Europe/Athens]' } });
    const { dueDate, candidateGroups } = await read();
    const toAna = { assignee: 'ana', expected: { assignee: '' } };

    const replies = [
      await post(`${path}/assignment`, toAna),
      await post(`${path}/assignment`, toAna),
      await post(`${path}/assignment`, { ...toAna, assignee: 'ben' }),
      await send(server, 'DELETE', `${path}/assignee?expectedAssignee=ben`),
      await post(`/grevy${path}/group-assignment`, { groupId: 'it', expected: { candidateGroups: ['hr'] } }),
      await patch({ changeset: { dueDate: '' }, expected: { dueDate: '2030-01-02T03:04:05Z' } }),
      await patch({ changeset: { dueDate: '' }, expected: { dueDate } }),
      await post(`/grevy${path}/group-assignment`, {
        groupId: 'it',
        expected: { assignee: 'ana', candidateGroups },
      }),
    ];

    expect(replies.map(({ status }) => status)).toEqual([204, 204, 409, 409, 409, 409, 204, 204]);
    expect(await read()).toMatchObject({ assignee: null, dueDate: null, candidateGroups: ['it'] });
  },
);

it('creates and replaces a job policy only as it was read', async () => {
  const { server } = await orderScene();
  const none = { backoff: null, maxTimeouts: null, maxActive: null, rate: null };
  const put = (body) => send(server, 'PUT', '/grevy/job-policies', { body: { jobType: 'pay', ...body } });

  const { backoff } = (await put({ backoff: { initialDelayMs: 1_500, factor: 1.1 }, expected: none })).body;

  expect((await put({ maxActive: 1, expected: none })).status).toBe(409);
  expect((await put({ maxActive: 1, expected: { ...none, backoff } })).status).toBe(200);
});

it('updates a user only as it was read, and removes only the fields that are named', async () => {
  const { server, post } = await orderScene();
  await post('/users', { username: 'emil', password: 'a long secret', name: 'Emil', email: 'e@example.com' });
  const put = (body) => send(server, 'PUT', '/users/emil', { body });

  expect((await put({ name: 'E', expected: { name: 'Other' } })).status).toBe(409);
  expect((await put({ expected: { passwordHash: 'x' } })).status).toBe(400);
  const { body } = await put({ name: '', clearedFields: ['email'], expected: { name: 'Emil' } });
  expect([body.name, body.email ?? '']).toEqual(['Emil', '']);
});

it('lets only one of several simultaneous edits pass', async () => {
  const { server, post } = await orderScene();
  await post('/users', { username: 'emil', password: 'a long secret', name: 'Old' });
  await post('/groups', { groupId: 'sales', name: 'Old' });
  const grant = { ownerType: 'GROUP', ownerId: 'sales', resourceType: 'USER', resourceId: '*' };
  const { authorizationKey } = (await post('/authorizations', { ...grant, permissionTypes: ['READ'] })).body;
  const renaming = (name) => ({ name, expected: { name: 'Old' } });
  const edits = {
    '/users/emil': ['A', 'B', 'C'].map(renaming),
    '/groups/sales': ['A', 'B', 'C'].map(renaming),
    [`/authorizations/${authorizationKey}?expectedPermissionTypes=READ`]: ['CREATE', 'UPDATE', 'DELETE'].map(
      (name) => ({ ...grant, permissionTypes: [name] }),
    ),
    '/grevy/job-policies': [1, 2, 3].map((maxActive) => ({ jobType: 'pay', maxActive, expected: {} })),
  };

  for (const [path, bodies] of Object.entries(edits)) {
    const put = async (body) => (await send(server, 'PUT', path, { body })).status;
    const statuses = await Promise.all(bodies.map(put));
    expect(
      statuses.filter((status) => status === 409),
      path,
    ).toHaveLength(2);
    expect(await put(bodies[statuses.findIndex((status) => status < 300)]), path).toBeLessThan(300);
  }
});

it('releases only the activations that were confirmed', async () => {
  const { post, deploy, start, search } = await orderScene();
  await deploy(`process stuck
    start: startEvent
    task: serviceTask type=stuck
    f1: start -> task`);
  await start('stuck');
  const activate = (timeout) =>
    post('/jobs/activation', { type: 'stuck', worker: 'north', timeout, maxJobsToActivate: 1 });
  const read = async () =>
    (await search('jobs', { type: 'stuck' })).items.map(({ jobKey, deadline }) => ({
      jobKey,
      deadline: Date.parse(deadline),
    }));
  const release = async (confirmedJobs) =>
    (await post('/grevy/jobs/release', { worker: 'north', confirmedJobs })).body.count;
  await activate(600_000);
  const first = await read();

  expect([await release([]), await release(first)]).toEqual([0, 1]);
  await activate(Number.MAX_SAFE_INTEGER);
  expect([await release(first), await release(await read())]).toEqual([0, 1]);
});
