// The audit log shows the instructions of a start, and no deletion removes its entries or changes who reads them.
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { caller, EVERY_PERMISSION, onAll, startAuthorizedApi } from './authorized-api.js';

const EVENTUALLY = { timeout: 20_000 };
const OPERATOR = caller('olga', onAll(EVERY_PERMISSION, ['*']), [], ['a', 'b']);
const readerOf = (processId: string, tenantId: string) =>
  caller('reader', { 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': [processId] }, [], [tenantId]);

let api: Awaited<ReturnType<typeof startAuthorizedApi>>;
beforeAll(async () => {
  api = await startAuthorizedApi({ partitionCount: 3, settings: { multiTenancyEnabled: true } });
});
afterAll(() => api.stop());

const post = async (path: string, body: object = {}, headers = OPERATOR) =>
  (await send(api, 'POST', path, { headers, body })).body;
const entries = async (filter: object, headers = OPERATOR) =>
  (await post('/audit-logs/search', { filter, sort: [{ field: 'auditLogKey' }] }, headers)).items;
const deploy = (id: string) =>
  deployed(
    api,
    modelToXml(`process ${id}\nstart: startEvent\npay: serviceTask type=pay\nf1: start -> pay`),
    `${id}.bpmn`,
    OPERATOR,
    'b',
  );

tableTest([
  ['instance', ({ processInstanceKey }) => post(`/process-instances/${processInstanceKey}/deletion`)],
  [
    'batch',
    ({ processInstanceKey }) => post('/process-instances/deletion', { filter: { processInstanceKey } }),
  ],
  [
    'definition',
    ({ processDefinitionKey }) =>
      post(`/resources/${processDefinitionKey}/deletion`, { deleteHistory: true }),
  ],
])('keeps the entries after a deletion by %s', async (id, remove) => {
  await deploy(id);
  const instance = await post('/process-instances', { processDefinitionId: id, tenantId: 'b' });
  const { processInstanceKey } = instance;
  const body = { variables: { amount: 99_999 } };
  await send(api, 'PUT', `/element-instances/${processInstanceKey}/variables`, { headers: OPERATOR, body });
  await post(`/process-instances/${processInstanceKey}/cancellation`, {}, readerOf(id, 'b'));
  await post(`/process-instances/${processInstanceKey}/cancellation`);
  const read = (headers = readerOf(id, 'b')) =>
    entries({ processInstanceKey, processDefinitionId: id }, headers);
  await expect.poll(() => read(), EVENTUALLY).toHaveLength(4);
  const before = await read();

  await remove(instance);

  await expect
    .poll(() => read(), EVENTUALLY)
    .toEqual([...before, expect.objectContaining({ operationType: 'DELETE', actorId: 'olga' })]);
  expect([await read(readerOf(id, 'a')), await read(readerOf('other', 'b'))]).toEqual([[], []]);
  const groups = await send(api, 'GET', `/grevy/audit-groups?processDefinitionId=${id}`, {
    headers: OPERATOR,
  });
  expect(groups.body.items.map((each) => each.auditLogKey).sort()).toEqual(
    (await read()).slice(1).map((each) => each.auditLogKey),
  );
});

it('serves the entries below a deleted task only with the permission for the tasks of its process', async () => {
  const model = modelToXml(
    'process review\nstart: startEvent\ncheck: userTask native=true\nf1: start -> check',
  );
  await deployed(api, model, 'review.bpmn', OPERATOR, 'b');
  const { processInstanceKey } = await post('/process-instances', {
    processDefinitionId: 'review',
    tenantId: 'b',
  });
  const tasks = async () => (await post('/user-tasks/search', { filter: { processInstanceKey } })).items;
  await expect.poll(tasks, EVENTUALLY).toHaveLength(1);
  const path = `/user-tasks/${(await tasks())[0].userTaskKey}`;
  await post(`${path}/completion`);
  await post(`/process-instances/${processInstanceKey}/deletion`);
  await expect.poll(tasks, EVENTUALLY).toEqual([]);

  const read = async (headers) => (await post(`${path}/audit-logs/search`, {}, headers)).items;
  const taskReader = caller('tom', { 'PROCESS_DEFINITION.READ_USER_TASK': ['review'] }, [], ['b']);
  expect(await read(taskReader)).toMatchObject([{ operationType: 'COMPLETE' }]);
  expect(await read(readerOf('review', 'b'))).toEqual([]);
});

it('shows the batch operations of a caller with several tenants', async () => {
  const { batchOperationKey } = await post('/process-instances/deletion', {
    filter: { processDefinitionId: 'none' },
  });
  await expect
    .poll(() => entries({ entityKey: batchOperationKey }), EVENTUALLY)
    .toMatchObject([{ entityType: 'BATCH', actorId: 'olga' }]);
});

it.each([
  ['accepted', 'pay', ['*'], 'SUCCESS'],
  ['rejected', 'nowhere', ['*'], 'FAIL'],
  ['denied', 'pay', ['other'], 'FAIL'],
])(
  'shows the instructions of a start that is %s, over REST and gRPC',
  async (actorId, elementId, ids, result) => {
    await deploy('claim');
    const headers = caller(actorId, { 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE': ids }, [], ['b']);
    const start = { tenantId: 'b', startInstructions: [{ elementId }] };
    const terminate = { afterElementId: 'pay' };
    const runtimeInstructions = [{ type: 'TERMINATE_PROCESS_INSTANCE', ...terminate }];
    await post(
      '/process-instances',
      { ...start, processDefinitionId: 'claim', runtimeInstructions },
      headers,
    );
    const calls = new GatewayCalls(api.gatewayAddress, headers);
    const request = { ...start, bpmnProcessId: 'claim', version: -1, runtimeInstructions: [{ terminate }] };
    await Promise.allSettled([calls.call('CreateProcessInstance', request)]);
    calls.close();

    const entityDescription = expect.stringContaining(
      `Start instructions: ${elementId}. Runtime instructions: terminate after pay`,
    );
    await expect
      .poll(() => entries({ actorId }), EVENTUALLY)
      .toMatchObject([
        { result, entityDescription },
        { result, entityDescription },
      ]);
  },
);

it('marks where it has cut the instructions of a rejected start', async () => {
  await deploy('claim');
  const headers = caller('wordy', { 'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE': ['*'] }, [], ['b']);
  const startInstructions = Array.from({ length: 100 }, (_, index) => ({ elementId: `missing-${index}` }));
  await post(
    '/process-instances',
    { tenantId: 'b', processDefinitionId: 'claim', startInstructions },
    headers,
  );

  await expect
    .poll(() => entries({ actorId: 'wordy' }), EVENTUALLY)
    .toMatchObject([{ result: 'FAIL', entityDescription: expect.stringMatching(/…\)$/) }]);
});

it('shows no key of an evaluation that the gateway has rejected', async () => {
  await post(
    '/decision-definitions/evaluation',
    { decisionDefinitionId: 'price', tenantId: 'a' },
    readerOf('x', 'b'),
  );

  await expect
    .poll(() => entries({ entityType: 'DECISION' }), EVENTUALLY)
    .toMatchObject([{ result: 'FAIL', entityKey: 'price', decisionEvaluationKey: null }]);
});
