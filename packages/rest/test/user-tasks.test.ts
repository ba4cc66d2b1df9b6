// User tasks as clients see them over REST, with the workers of their listeners on REST and gRPC (spec 31 §4, §5).
import { GrevyClient, inProcess } from '@grevy/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const FORM = '{"components":[],"id":"inline"}';
const MODELS = modelToXml(`process plain
  start: startEvent
  sub: subProcess in.item="=1" {
    inner: startEvent
    review: userTask native=true in.amount="=20" candidateGroups="=groups" priority="=priority" dueDate="=due"
    f2: inner -> review
  }
  f1: start -> sub
process guarded
  start2: startEvent
  approve: userTask native=true taskListeners=assigning:delegate,completing:check header.team=a
  f3: start2 -> approve
process legacy
  start3: startEvent formKey=camunda-forms:bpmn:inline
  old: userTask assignee=ann formKey=camunda-forms:bpmn:inline
  f4: start3 -> old`).replace(
  '<bpmn:process id="legacy" isExecutable="true">',
  `$&<bpmn:extensionElements><zeebe:userTaskForm id="inline">${FORM}</zeebe:userTaskForm></bpmn:extensionElements>`,
);

let api;
let client;
const call = (method, path, body?) => send(api, method, path, { body });
const post = async (path, body = {}) => (await call('POST', path, body)).body;
const search = async (filter, rest = {}) => (await post('/user-tasks/search', { filter, ...rest })).items;
const get = async (path) => (await call('GET', path)).body;

async function start(processDefinitionId, variables = {}) {
  const { processInstanceKey } = await post('/process-instances', { processDefinitionId, variables });
  const [task] = await search({ processInstanceKey });
  return { ...task, path: `/user-tasks/${task.userTaskKey}` };
}

async function nextJob(type) {
  return (await post('/jobs/activation', { type, timeout: 60_000, maxJobsToActivate: 1 })).jobs[0];
}

async function auditLogOf({ path }) {
  const { items } = await post(`${path}/audit-logs/search`);
  return items.map((entry) => [entry.operationType, entry.result, entry.relatedEntityKey]);
}

beforeAll(async () => {
  api = await startEmbeddedApi({ partitionCount: 3 });
  client = new GrevyClient({ transport: inProcess(api.gateway) });
  expect((await deployed(api, MODELS)).status).toBe(200);
});
afterAll(async () => {
  await client.close();
  await api.stop();
});

tableTest([
  ['native', 'plain'],
  ['job-based', 'legacy'],
])('lets one of two claims of a %s task win, then updates and completes it', async (_kind, process) => {
  const task = await start(process, { groups: [], priority: 50 });
  expect((await call('DELETE', `${task.path}/assignee`)).status).toBe(204);

  const claims = await Promise.all(
    ['bob', 'eve'].map((assignee) =>
      call('POST', `${task.path}/assignment`, { assignee, allowOverride: false }),
    ),
  );
  const changeset = {
    priority: 0,
    dueDate: '2030-01-01T02:00:00+02:00',
    candidateUsers: ['x'],
    assignee: 'ignored',
  };
  const updated = await call('PATCH', task.path, { changeset });
  const completed = await call('POST', `${task.path}/completion`, {
    variables: { ok: true },
    action: 'approve',
  });

  expect(await search({ state: 'CREATED', candidateUser: 'x' })).toEqual([]);
  const winner = claims[0].status === 204 ? 'bob' : 'eve';
  expect([...claims.map(({ status }) => status).sort(), updated.status, completed.status]).toEqual([
    204, 409, 204, 204,
  ]);
  expect(await get(task.path)).toMatchObject({
    state: 'COMPLETED',
    assignee: winner,
    priority: 0,
    dueDate: '2030-01-01T00:00:00.000Z',
    candidateUsers: ['x'],
    completionDate: expect.any(String),
  });
  expect((await call('POST', `${task.path}/completion`)).status).toBe(404);
  expect(await auditLogOf(task)).toEqual([
    ['UNASSIGN', 'SUCCESS', null],
    ['ASSIGN', 'SUCCESS', winner],
    ['ASSIGN', 'FAIL', winner === 'bob' ? 'eve' : 'bob'],
    ['UPDATE', 'SUCCESS', null],
    ['COMPLETE', 'SUCCESS', null],
  ]);
});

it.each([
  ['POST', '/assignment', { assignee: '' }],
  ['PATCH', '', { changeset: { assignee: 'ann' } }],
  ['PATCH', '', { changeset: { priority: 101 } }],
  ['PATCH', '', { changeset: { followUpDate: 'tomorrow' } }],
])('rejects %s %s with %j', async (method, path, body) => {
  const task = await start('legacy');
  expect((await call(method, task.path + path, body)).status).toBe(400);
});

it('answers a request after its listeners, with their corrections or their denial', async () => {
  const task = await start('guarded');
  const assigning = call('POST', `${task.path}/assignment`, { assignee: 'ann' });
  const delegate = await nextJob('delegate');
  expect(delegate).toMatchObject({
    kind: 'TASK_LISTENER',
    listenerEventType: 'ASSIGNING',
    customHeaders: { team: 'a' },
    userTask: {
      action: 'assign',
      assignee: 'ann',
      changedAttributes: ['assignee'],
      dueDate: null,
      userTaskKey: task.userTaskKey,
    },
  });
  expect((await call('POST', `${task.path}/completion`)).status).toBe(409);
  await vi.waitFor(
    async () => expect(await get(task.path)).toMatchObject({ state: 'ASSIGNING', assignee: null }),
    20_000,
  );
  await post(`/jobs/${delegate.jobKey}/completion`, {
    result: { corrections: { assignee: 'bob', priority: null } },
  });
  expect((await assigning).status).toBe(204);

  const completing = call('POST', `${task.path}/completion`, { variables: { amount: 900 } });
  let check;
  for await (const { jobs } of client.activateJobs({ type: 'check', timeout: 60_000, maxJobsToActivate: 1 }))
    [check] = jobs;
  expect(check).toMatchObject({
    variables: '{"amount":900}',
    userTask: { action: 'complete', assignee: 'bob', priority: 50 },
  });
  await client.completeJob({
    jobKey: check.key,
    result: { type: 'userTask', denied: true, deniedReason: 'Too much' },
  });

  expect(await completing).toMatchObject({
    status: 409,
    body: { detail: expect.stringContaining("Reason to deny: 'Too much'") },
  });
  await vi.waitFor(async () => expect(await get(task.path)).toMatchObject({ state: 'CREATED' }), 20_000);
  expect(await get(task.path)).toMatchObject({
    assignee: 'bob',
    priority: 50,
    customHeaders: { team: 'a' },
  });
  expect(await auditLogOf(task)).toEqual([
    ['ASSIGN', 'SUCCESS', 'bob'],
    ['COMPLETE', 'FAIL', null],
    ['COMPLETE', 'FAIL', null],
  ]);
});

it(
  'filters by candidates and variables, and pages by due date with the undated tasks last',
  { tags: 'long' },
  async () => {
    for (const [priority, due] of [
      [1, null],
      [2, '2031-01-01T00:00:00Z'],
      [3, '2031-01-01T00:30:00+01:00'],
    ]) {
      await start('plain', { groups: ['a"b', `g${priority}`], priority, due, amount: 10 });
    }
    const priorities = (tasks) => tasks.map(({ priority }) => priority);
    const byPriority = { sort: [{ field: 'priority', order: 'DESC' }] };
    const found = async (filter) =>
      priorities(await search({ state: 'CREATED', candidateGroup: 'a"b', ...filter }, byPriority));
    const amount = (value) => [{ name: 'amount', value }];

    expect(await found({ state: { $in: ['CREATED', 'ASSIGNING'] }, assignee: { $exists: false } })).toEqual([
      3, 2, 1,
    ]);
    expect(await found({ candidateGroup: { $in: ['g1', 'g3'] }, priority: { $gt: 1 } })).toEqual([3]);
    expect(await found({ localVariables: amount('20'), processInstanceVariables: amount('10') })).toEqual([
      3, 2, 1,
    ]);
    expect([
      await found({ localVariables: amount('10') }),
      await found({ processInstanceVariables: amount('20') }),
    ]).toEqual([[], []]);
    const byDate = { filter: { candidateGroup: 'a"b' }, sort: [{ field: 'dueDate' }] };
    const first = await post('/user-tasks/search', { ...byDate, page: { limit: 2 } });
    const second = await post('/user-tasks/search', { ...byDate, page: { after: first.page.endCursor } });
    expect([priorities(first.items), priorities(second.items)]).toEqual([[3, 2], [1]]);
  },
);

it('gives the variables of all scopes around a task, and each name once as effective ones', async () => {
  const { path } = await start('plain', { groups: [], priority: 1, amount: 10 });
  const request = {
    filter: { name: { $in: ['amount', 'item'] } },
    sort: [{ field: 'name' }, { field: 'value' }],
  };
  const found = async (kind) =>
    (await post(`${path}/${kind}/search`, request)).items.map(({ name, value }) => `${name}=${value}`);

  expect(await found('variables')).toEqual(['amount=10', 'amount=20', 'item=1']);
  expect(await found('effective-variables')).toEqual(['amount=20', 'item=1']);
});

it('completes a native task whose key is given as that of a job', async () => {
  const task = await start('plain', { groups: [], priority: 1 });

  await client.completeJob({ jobKey: task.userTaskKey, variables: { ok: true } });

  await vi.waitFor(async () => expect(await get(task.path)).toMatchObject({ state: 'COMPLETED' }), 20_000);
});

it('serves the embedded forms of a task and of a start event', async () => {
  const { path, processDefinitionKey } = await start('legacy');
  const form = { formId: 'inline', schema: FORM };

  expect([
    await get(`${path}/form`),
    await get(`/process-definitions/${processDefinitionKey}/form`),
  ]).toMatchObject([form, form]);
});

it('runs a global listener on every partition until it is deleted', { tags: 'long' }, async () => {
  const listener = { id: 'audit', type: 'audit', eventTypes: ['creating'] };
  const created = await call('POST', '/global-task-listeners', listener);
  expect(created).toMatchObject({
    status: 201,
    body: { ...listener, retries: 3, priority: 50, afterNonGlobal: false, source: 'API' },
  });
  expect((await call('POST', '/global-task-listeners', listener)).status).toBe(409);
  await call('PUT', '/global-task-listeners/audit', { type: 'audit', eventTypes: ['updating', 'all'] });
  const filter = { eventTypes: ['all'] };
  expect((await post('/global-task-listeners/search', { filter })).items).toMatchObject([
    { id: 'audit', eventTypes: ['all'] },
  ]);
  const statesOfNewTasks = async () =>
    (await Promise.all([1, 2, 3].map(() => start('guarded')))).map(({ state }) => state);

  await vi.waitFor(
    async () => expect(await statesOfNewTasks()).toEqual(['CREATING', 'CREATING', 'CREATING']),
    20_000,
  );
  expect((await call('DELETE', '/global-task-listeners/audit')).status).toBe(204);
  await vi.waitFor(
    async () => expect(await statesOfNewTasks()).toEqual(['CREATED', 'CREATED', 'CREATED']),
    20_000,
  );
  expect((await call('GET', '/global-task-listeners/audit')).status).toBe(404);
});

it('serves the operations of the Java client 8.5 below /v1, and no others', async () => {
  const { path } = await start('plain', { groups: [], priority: 1, due: null });
  const statusOf = async (method, at, body?) => {
    const request = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    return (await fetch(`http://${api.restAddress}/v1${at}`, request)).status;
  };

  expect([
    await statusOf('POST', `${path}/assignment`, { assignee: 'ann', allowOverride: true, action: null }),
    await statusOf('DELETE', `${path}/assignee`),
    await statusOf('PATCH', path, { changeset: { candidateGroups: ['a'] }, action: null }),
    await statusOf('POST', `${path}/completion`, { variables: {}, action: null }),
    await statusOf('GET', '/topology'),
    await statusOf('POST', '/user-tasks/search', {}),
  ]).toEqual([204, 204, 204, 204, 200, 404]);
});
