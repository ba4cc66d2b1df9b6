// Who reads which entries of the audit log, and what it records of refused changes, cluster variables, listeners and documents.
import { MAX_AUDITED_ID_LENGTH, REFUSALS_OF_ONE_CHANGE } from '@grevy/gateway';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { changeOfRoute } from '../../src/audit/route-changes.js';
import { OPERATIONS } from '../../src/operations/operations.js';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, caller, startAuthorizedApi } from './authorized-api.js';
import { callAll } from './grpc-calls.js';
import { requestsFor } from './route-requests.js';
import { signedIn, startSecuredApi } from './secured-api.js';
import { type Known, plant } from './tenant-scene.js';

type Headers = Record<string, string>;
type Server = { readonly restAddress: string };

const modelOf = (id: string, element: string, extensions: string) =>
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    targetNamespace="test"><process id="${id}" isExecutable="true"><startEvent id="start" />
    <sequenceFlow id="flow" sourceRef="start" targetRef="step" />
    <${element} id="step"><extensionElements>${extensions}</extensionElements></${element}></process></definitions>`;
const withTask = (id: string) => modelOf(id, 'userTask', '<zeebe:userTask />');

const post = (at: Server, headers: Headers, path: string, body?: object) =>
  send(at, 'POST', path, { headers, body });
const search = async (at: Server, headers: Headers, filter: object = {}) =>
  (await post(at, headers, '/audit-logs/search', { filter, page: { limit: 1000 } })).body;
const summaries = ({ items }) =>
  items.map((each) => `${each.entityType} ${each.operationType} ${each.result}`).sort();

async function startWithTask(at: Server, headers: Headers, processDefinitionId: string, tenantId?: string) {
  await deployed(at, withTask(processDefinitionId), 'process.bpmn', headers, tenantId);
  const started = await post(at, headers, '/process-instances', { processDefinitionId, tenantId });
  const { processInstanceKey } = started.body;
  const tasks = async () =>
    (await post(at, headers, '/user-tasks/search', { filter: { processInstanceKey } })).body.items;
  await vi.waitFor(async () => expect(await tasks()).toHaveLength(1), { timeout: 20_000 });
  return { processInstanceKey, userTaskKey: (await tasks())[0].userTaskKey };
}

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;
let known: Known;

beforeAll(async () => {
  server = await startAuthorizedApi({ isClockAdjustable: true, rest: { hasMcp: true } });
  ({ known } = await plant(server, {
    tenantId: '<default>',
    marker: 'alpaca',
    secret: 'NL91',
    headers: ADMIN,
  }));
});
afterAll(() => server.stop());

describe('reading', () => {
  const OF_TASK = 'USER_TASK ASSIGN SUCCESS';
  const OF_PROCESS = ['PROCESS_INSTANCE CREATE SUCCESS', 'RESOURCE CREATE SUCCESS', OF_TASK];

  beforeAll(async () => {
    for (const id of ['leave', 'salary']) {
      const { userTaskKey } = await startWithTask(server, ADMIN, id);
      await post(server, ADMIN, `/user-tasks/${userTaskKey}/assignment`, { assignee: `${id}-clerk` });
    }
    await post(server, ADMIN, '/groups', { groupId: 'leave', name: 'Leave' });
  });

  it.each([
    ['PROCESS_DEFINITION.READ_PROCESS_INSTANCE', 'leave', OF_PROCESS],
    ['PROCESS_DEFINITION.READ_USER_TASK', 'leave', [OF_TASK]],
    ['USER_TASK.READ', 'assignee', [OF_TASK]],
    ['PROCESS_DEFINITION.READ_PROCESS_DEFINITION', 'leave', []],
  ])('%s on %s grants exactly its entries', async (permission, scope, expected) => {
    const reader = caller('leave-clerk', { [permission]: [scope] });
    const found = await search(server, reader);
    expect(summaries(found)).toEqual(expected);
    expect(found.page.totalItems).toBe(expected.length);
    for (const entry of found.items) {
      expect(entry.processDefinitionId).toBe('leave');
      const read = await send(server, 'GET', `/audit-logs/${entry.auditLogKey}`, { headers: reader });
      expect(read.body).toEqual(entry);
    }
    for (const filter of [{ processDefinitionId: 'salary' }, { category: 'ADMIN' }]) {
      const [{ auditLogKey }] = (await search(server, ADMIN, filter)).items;
      expect((await send(server, 'GET', `/audit-logs/${auditLogKey}`, { headers: reader })).status).toBe(403);
    }
  });

  it('grants only entries of processes to a reader of all processes, and adds a category', async () => {
    const reader = caller('reader', { 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': ['*'] });
    const ofProcesses = await search(server, ADMIN, { processDefinitionKey: { $exists: true } });
    expect(await search(server, reader)).toEqual(ofProcesses);
    const both = caller('both', {
      'PROCESS_DEFINITION.READ_USER_TASK': ['leave'],
      'AUDIT_LOG.READ': ['ADMIN'],
    });
    const ofIdentities = summaries(await search(server, ADMIN, { category: 'ADMIN' }));
    expect(summaries(await search(server, both))).toEqual([...ofIdentities, OF_TASK].sort());
  });
});

describe('a refused change', () => {
  it('is found right after the refusal, with its actor, entity and reason', async () => {
    const refused = await send(server, 'PUT', '/roles/admin/users/eve', { headers: caller('eve', {}) });
    expect(refused.status).toBe(403);
    expect((await search(server, ADMIN, { actorId: 'eve' })).items).toMatchObject([
      {
        category: 'ADMIN',
        entityType: 'ROLE',
        entityKey: 'admin',
        operationType: 'ASSIGN',
        relatedEntityType: 'USER',
        relatedEntityKey: 'eve',
        result: 'FAIL',
        entityDescription: refused.body.detail,
      },
    ]);
  });

  it('has one entry for every operation that refuses, and none for a read or a dry run', async () => {
    for (const [index, operation] of OPERATIONS.entries()) {
      if (operation.response.contentType === 'text/event-stream' || operation.permission === 'none') continue;
      const requests = requestsFor(operation, { ...known, questions: [] });
      const { method, path, body } = (operation.writes && requests[1]) || requests[0];
      const actorId = `walker-${index}`;
      const isJson = body !== undefined && !(body instanceof FormData);
      const response = await fetch(`http://${server.restAddress}/v2${path}`, {
        method,
        headers: { ...caller(actorId, {}), ...(isJson && { 'content-type': 'application/json' }) },
        body: isJson ? JSON.stringify(body) : body,
      });
      await response.arrayBuffer();
      if (response.status !== 403) continue;
      const results = (await search(server, ADMIN, { actorId })).items.map(({ result }) => result);
      const isWrite = operation.writes && !path.endsWith('dry-run');
      const isChange = isWrite || path.includes('/links') || path.endsWith('/import/state');
      expect(results, `${method} ${path}`).toEqual(isChange ? ['FAIL'] : []);
    }
  });

  it('has a known entity and operation on every route', () => {
    const unknown = OPERATIONS.filter(
      (each) => each.isChange && changeOfRoute(each, { path: {} }).operationType === 'UNKNOWN',
    );
    expect(unknown.map(({ path }) => path)).toEqual([]);
  });

  it('has one entry for every gRPC call that refuses', async () => {
    const calls = await callAll(server.gatewayAddress, (rpc) => caller(`rpc-${rpc}`, {}), known);
    const refused = calls.filter(({ code }) => code === 7).map(({ name }) => `rpc-${name}`);
    expect(refused.length).toBeGreaterThan(15);
    const { items } = await search(server, ADMIN, { actorId: { $like: 'rpc-*' } });
    expect(items.map(({ actorId }) => actorId).sort()).toEqual(refused.sort());
  });

  it('belongs to the process that it was aimed at, over every transport', async () => {
    const { processInstanceKey, userTaskKey } = await startWithTask(server, ADMIN, 'guarded');
    const mallory = caller('mallory', {});
    await post(server, mallory, '/process-instances', { processDefinitionId: 'guarded' });
    const calls = new GatewayCalls(server.gatewayAddress, mallory);
    await expect(calls.call('CancelProcessInstance', { processInstanceKey })).rejects.toThrow('Insufficient');
    calls.close();
    const params = { name: 'assignUserTask', arguments: { userTaskKey, assignee: 'mallory' } };
    await fetch(`http://${server.restAddress}/mcp/cluster`, {
      method: 'POST',
      headers: { ...mallory, 'content-type': 'application/json' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params }),
    }).then((response) => response.text());

    const owner = caller('owner', { 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': ['guarded'] });
    expect(summaries(await search(server, owner, { actorId: 'mallory' }))).toEqual([
      'PROCESS_INSTANCE CANCEL FAIL',
      'PROCESS_INSTANCE CREATE FAIL',
      'USER_TASK ASSIGN FAIL',
    ]);
    expect((await search(server, owner, { userTaskKey })).items).toMatchObject([{ processInstanceKey }]);
  });

  it('keeps ids short and printable, and has no password or variable', async () => {
    const headers = caller('verbose', {});
    await post(server, headers, '/users', { username: `a\n${'x'.repeat(50_000)}`, password: 'hunter2' });
    await post(server, headers, '/cluster-variables/global', { name: 'y'.repeat(50_000), value: 'hunter2' });
    await post(server, headers, '/messages/publication', {
      name: 'paid',
      correlationKey: 'hunter2',
      variables: { pin: 'hunter2' },
    });
    const { items } = await search(server, ADMIN, { actorId: 'verbose' });
    const lengths = items.map(({ entityKey }) => entityKey.length);
    expect(lengths.sort()).toEqual([MAX_AUDITED_ID_LENGTH, MAX_AUDITED_ID_LENGTH, 4]);
    expect(JSON.stringify(items)).not.toMatch(/hunter2|\\n|y{600}/);
  });

  it('is counted when it is repeated, without hiding other attempts', async () => {
    const own = await startAuthorizedApi();
    const join = (name: string, role: string) =>
      send(own, 'PUT', `/roles/${role}/users/${name}`, { headers: caller(name, {}) });
    await Promise.all(Array.from({ length: REFUSALS_OF_ONE_CHANGE + 7 }, () => join('flood', 'noise')));
    await join('flood', 'admin');
    await join('eve', 'admin');
    await own.gateway.services.audit.close();

    const { items } = await search(own, ADMIN, { result: 'FAIL' });
    await own.stop();
    expect(items.filter(({ entityKey }) => entityKey === 'noise')).toHaveLength(REFUSALS_OF_ONE_CHANGE);
    expect(items.filter(({ entityKey }) => entityKey === 'admin')).toHaveLength(2);
    expect(items.filter(({ operationType }) => operationType === 'UNKNOWN')).toMatchObject([
      {
        actorId: 'flood',
        entityDescription: 'Further refused changes that are not recorded individually: 7',
      },
    ]);
  });
});

describe('with roles and tenants', () => {
  let secured: Awaited<ReturnType<typeof startSecuredApi>>;
  const ROOT = signedIn({ sub: 'root', role: 'admin', tenants: ['<default>', 'red', 'blue', 'green'] });
  const BLUE = signedIn({ sub: 'blue', role: 'admin', tenants: ['blue'] });

  beforeAll(async () => {
    secured = await startSecuredApi();
  });
  afterAll(() => secured.stop());

  it.each(['viewer', 'none'])('audits what the role %s may not do', async (role) => {
    const headers = signedIn({ sub: role, role, tenants: ['red'] });
    await post(secured.plain, headers, '/process-instances/17/cancellation');
    const calls = new GatewayCalls(secured.gatewayAddress, headers);
    await expect(calls.call('ResolveIncident', { incidentKey: '17' })).rejects.toThrow('role');
    calls.close();
    expect(summaries(await search(secured.plain, ROOT, { actorId: role, tenantId: 'red' }))).toEqual([
      'INCIDENT RESOLVE FAIL',
      'PROCESS_INSTANCE CANCEL FAIL',
    ]);
  });

  it('audits attempts on a foreign tenant, which does not learn of them', async () => {
    const api = secured.plain;
    const { processInstanceKey, userTaskKey } = await startWithTask(api, BLUE, 'theirs', 'blue');
    await deployed(
      api,
      modelOf('work', 'serviceTask', '<zeebe:taskDefinition type="work" />'),
      'w.bpmn',
      BLUE,
      'blue',
    );
    await post(api, BLUE, '/process-instances', { processDefinitionId: 'work', tenantId: 'blue' });
    const activation = { type: 'work', timeout: 60_000, maxJobsToActivate: 1, tenantIds: ['blue'] };
    const [{ jobKey }] = (await post(api, BLUE, '/jobs/activation', activation)).body.jobs;

    const spy = signedIn({ sub: 'spy', role: 'admin', tenants: ['red', 'green'] });
    await post(api, spy, '/process-instances', { processDefinitionId: 'theirs', tenantId: 'blue' });
    await post(api, spy, `/process-instances/${processInstanceKey}/cancellation`);
    await post(api, spy, `/user-tasks/${userTaskKey}/completion`);
    await post(api, spy, `/jobs/${jobKey}/failure`, { retries: 0 });
    await post(api, spy, '/cluster-variables/tenants/blue', { name: 'rate', value: 1 });
    await post(api, spy, '/jobs/activation', activation);

    const found = await search(api, ROOT, { actorId: 'spy' });
    expect(summaries(found)).toEqual([
      'JOB UPDATE FAIL',
      'JOB UPDATE FAIL',
      'PROCESS_INSTANCE CANCEL FAIL',
      'PROCESS_INSTANCE CREATE FAIL',
      'USER_TASK COMPLETE FAIL',
      'VARIABLE CREATE FAIL',
    ]);
    for (const entry of found.items)
      expect(entry).toMatchObject({ tenantId: 'red', processInstanceKey: null, processDefinitionId: null });
    expect((await search(api, BLUE, { actorId: 'spy' })).items).toEqual([]);
  });

  it('audits cluster variables, global listeners and documents once, without their values', async () => {
    const api = secured.plain;
    const headers = signedIn({ sub: 'keeper', role: 'admin', tenants: ['<default>', 'red'] });
    await post(api, headers, '/cluster-variables/tenants/red', { name: 'token', value: 'hunter2' });
    await send(api, 'PUT', '/cluster-variables/tenants/red/token', { headers, body: { value: 'hunter2!' } });
    await send(api, 'DELETE', '/cluster-variables/global/token', { headers });
    await post(api, headers, '/global-task-listeners', {
      id: 'notify',
      type: 't',
      eventTypes: ['canceling'],
    });
    await send(api, 'DELETE', '/global-task-listeners/notify', { headers });
    const upload = async (path: string, name: string, count: number) => {
      const body = new FormData();
      for (let index = 0; index < count; index += 1) body.append(name, new Blob(['hunter2']), 'hunter2.txt');
      return (await fetch(`http://${api.restAddress}/v2${path}`, { method: 'POST', headers, body })).json();
    };
    const { contentHash } = await upload('/documents?documentId=offer', 'file', 1);
    await post(api, headers, `/documents/offer/links?contentHash=${contentHash}`);
    await send(api, 'DELETE', '/documents/offer', { headers });
    const { createdDocuments } = await upload('/documents/batch', 'files', 2);

    const { items } = await search(api, ROOT, { actorId: 'keeper' });
    expect(JSON.stringify(items)).not.toMatch(new RegExp(`hunter2|${contentHash}`));
    expect(
      items
        .map((each) => `${each.entityType} ${each.operationType} ${each.tenantId} ${each.entityDescription}`)
        .sort(),
    ).toEqual(
      [
        'VARIABLE CREATE red Cluster variable: token',
        'VARIABLE UPDATE red Cluster variable: token',
        "VARIABLE DELETE <default> Cluster variable: Expected to delete the cluster variable 'token' in the global scope, but it does not exist",
        'RESOURCE CREATE <default> Global task listener: notify',
        'RESOURCE DELETE <default> Global task listener: notify',
        'RESOURCE CREATE <default> Document: offer',
        'RESOURCE CREATE <default> Document link: offer',
        'RESOURCE DELETE <default> Document: offer',
        ...createdDocuments.map(({ documentId }) => `RESOURCE CREATE <default> Document: ${documentId}`),
      ].sort(),
    );
  });
});
