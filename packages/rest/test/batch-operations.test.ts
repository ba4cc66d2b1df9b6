// A batch operation changes what the caller means: no more, and nothing that was true only a moment ago.
import { readdir, readFile } from 'node:fs/promises';
import { GrevyClient, inProcess } from '@grevy/client';
import { givenKey } from '@grevy/gateway';
import { setVariables } from '@grevy/gateway/commands/set-variables';
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it, onTestFinished, vi } from 'vitest';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { orderScene } from './order-scene.js';
import { deployed } from '@grevy/test-support/rest/rest-calls';

const CANCEL = '/process-instances/cancellation';
const ORDERS = { processDefinitionId: 'order' };

it('rejects a condition without a value, and names its place', { tags: 'long' }, async () => {
  const { post } = await orderScene();
  const cases: [object, string][] = [
    [{ processDefinitionId: null }, 'filter has'],
    [{ ...ORDERS, processInstanceKey: { $eq: null } }, 'filter.processInstanceKey'],
    [{ ...ORDERS, processInstanceKey: { $notIn: [] } }, 'filter.processInstanceKey'],
    [{ ...ORDERS, startDate: {} }, 'filter.startDate'],
    [{ ...ORDERS, variables: [{ name: 'id', value: { $eq: null } }] }, 'filter.variables[0].value'],
    [{ ...ORDERS, $or: [{ elementId: 'pay' }, { processInstanceKey: null }] }, 'filter.$or[1]'],
    [{ ...ORDERS, $or: [{ variables: [] }] }, 'filter.$or[0]'],
    [{ ...ORDERS, $or: [{ elementId: 'pay', state: { $in: null } }] }, 'filter.$or[0].state'],
  ];
  for (const [filter, place] of cases) {
    expect(await post(CANCEL, { filter })).toMatchObject({
      status: 400,
      body: { detail: expect.stringContaining(place) as string },
    });
    expect((await post('/process-instances/search', { filter })).status).toBe(200);
  }
  const filter = { decisionDefinitionId: 'discount', evaluationDate: { $lt: null } };
  expect((await post('/decision-instances/deletion', { filter })).status).toBe(400);
});

it(
  'accepts the unset fields of generated clients, and selects what has just been started',
  { tags: 'long' },
  async () => {
    const { post, start, itemStates } = await orderScene();
    await Promise.all([start('order'), start('order'), start('order')]);
    const processDefinitionId = { $eq: 'order', $neq: null, $exists: null, $in: [], $notIn: [] };
    const filter = { processDefinitionId, state: null, variables: [], tags: [], $or: [] };
    expect(await itemStates((await post(CANCEL, { filter })).body)).toEqual([
      'COMPLETED',
      'COMPLETED',
      'COMPLETED',
    ]);
  },
);

it(
  'sees a variable that has just been set through another protocol, on every partition',
  { tags: 'long' },
  async () => {
    const { server, post, start, search, itemStates } = await orderScene();
    const keys = await Promise.all([1, 2, 3].map(() => start('order', '{"paid":false}')));
    const unpaid = { variables: [{ name: 'paid', value: 'false' }] };
    expect((await search('process-instances', unpaid)).items).toHaveLength(3);
    const caller = { access: FULL_ACCESS, gone: false };
    for (const key of keys) {
      const request = { elementInstanceKey: givenKey(key), variables: '{"paid":true}', local: false };
      await setVariables.execute(request, caller, server.gateway.services);
    }
    expect(await itemStates((await post(CANCEL, { filter: unpaid })).body)).toEqual([]);
  },
);

it('creates no operation while the read model is behind', { tags: 'long' }, async () => {
  const { server, post, search } = await orderScene();
  vi.spyOn(server.readModel, 'reached').mockResolvedValue(false);
  expect((await post(CANCEL, { filter: ORDERS })).status).toBe(504);
  expect((await search('batch-operations')).items).toEqual([]);
});

it('skips the instances that another operation has ended', { tags: 'long' }, async () => {
  const { post, start, itemStates } = await orderScene();
  await Promise.all(Array.from({ length: 20 }, () => start('order')));
  const begun = await Promise.all([1, 2].map(() => post(CANCEL, { filter: ORDERS })));
  const states = (await Promise.all(begun.map(({ body }) => itemStates(body)))).flat();
  expect(states.filter((state) => state !== 'SKIPPED')).toEqual(Array(20).fill('COMPLETED'));
});

it('resolves the incidents of called instances', { tags: 'long' }, async () => {
  const { post, start, activate, search, itemStates } = await orderScene({ partitionCount: 1 });
  const key = await start('top');
  for (const [path, body] of [
    [`/process-instances/${key}/incident-resolution`, {}],
    ['/process-instances/incident-resolution', { filter: { processDefinitionId: 'top' } }],
    ['/process-instances/incident-resolution', { filter: {} }],
  ] as const) {
    await post(`/jobs/${await activate()}/failure`, { retries: 0 });
    expect(await itemStates((await post(path, body)).body)).toEqual(['COMPLETED']);
    expect((await search('incidents', { state: 'ACTIVE' })).items).toEqual([]);
  }
});

it('deletes the history of resources that were deleted earlier', { tags: 'long' }, async () => {
  const { server, post, start, activate, search, itemStates } = await orderScene({ partitionCount: 1 });
  await start('order');
  await post(`/jobs/${await activate()}/completion`);
  await deployed(server, discountDecision('discount'), 'discount.dmn');
  await post('/decision-definitions/evaluation', { decisionDefinitionId: 'discount' });
  const keys = [
    (await search('process-instances')).items[0]?.['processDefinitionKey'],
    (await search('decision-requirements')).items[0]?.['decisionRequirementsKey'],
  ];
  for (const key of keys) {
    expect((await post(`/resources/${key}/deletion`)).status).toBe(200);
    const { body } = await post(`/resources/${key}/deletion`, { deleteHistory: true });
    expect(await itemStates((body as { batchOperation: object }).batchOperation)).toContain('COMPLETED');
  }
  expect([(await search('process-instances')).items, (await search('decision-instances')).items]).toEqual([
    [],
    [],
  ]);
  expect((await post('/resources/2251799813699999/deletion', { deleteHistory: true })).status).toBe(404);
});

it('answers a suspension and a cancellation when every partition has stopped', { tags: 'long' }, async () => {
  const { server, post, start, search } = await orderScene();
  await Promise.all([1, 2, 3].map(() => start('order')));
  // A suspension follows the start at once, before the first partition executes an item.
  const { bus } = server.gateway.services;
  const send = bus.send.bind(bus);
  vi.spyOn(bus, 'send').mockImplementation((request, timeoutMs) => {
    const outcome = send(request, timeoutMs);
    if (request.intent === 'START') void send({ ...request, intent: 'SUSPEND' }, timeoutMs);
    return outcome;
  });
  const { batchOperationKey } = (await post(CANCEL, { filter: ORDERS })).body;
  const control = async (name) => (await post(`/batch-operations/${batchOperationKey}/${name}`)).status;

  expect([await control('suspension'), await control('cancellation')]).toEqual([409, 204]);
  expect((await search('batch-operations')).items).toMatchObject([
    { state: 'CANCELED', operationsTotalCount: 3 },
  ]);
  expect((await search('batch-operation-items', { state: 'ACTIVE' })).items).toEqual([]);
  expect([await control('resumption'), await control('cancellation')]).toEqual([409, 409]);
  expect((await post('/batch-operations/17/cancellation')).status).toBe(404);
});

it(
  'finds out an unknown outcome by sending the command again, and keeps the operation reference',
  { tags: 'long' },
  async () => {
    const { server, post, start, itemStates } = await orderScene();
    await Promise.all([1, 2, 3].map(() => start('order')));
    const { bus } = server.gateway.services;
    const send = bus.send.bind(bus);
    const lost = new Set();
    const sent = vi.spyOn(bus, 'send').mockImplementation(async (request, timeoutMs) => {
      const outcome = await send(request, timeoutMs);
      if (request.valueType === 'BATCH_OPERATION_CREATION' || lost.has(request.valueType)) return outcome;
      lost.add(request.valueType);
      return { kind: 'failed', code: 'OUTCOME_UNKNOWN', message: 'The leader was lost.' };
    });
    const { body } = await post(CANCEL, { filter: ORDERS, operationReference: 7 });
    expect(await itemStates(body)).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED']);
    expect((await sent.mock.results[0].value).record.value.operationReference).toBe('7');
  },
);

it('changes nothing, and says why, when the selection cannot be logged whole', { tags: 'long' }, async () => {
  const { server, post, start, search } = await orderScene();
  await start('order');
  const { bus } = server.gateway.services;
  const send = bus.send.bind(bus);
  vi.spyOn(bus, 'send').mockImplementation(async (request, timeoutMs) =>
    request.intent === 'START'
      ? { kind: 'failed', code: 'RESOURCE_EXHAUSTED', message: 'The disk is full.', isFinal: true }
      : send(request, timeoutMs),
  );
  expect((await post(CANCEL, { filter: ORDERS })).status).toBe(503);
  await expect
    .poll(async () => (await search('batch-operations')).items, { timeout: 20_000 })
    .toMatchObject([
      { state: 'FAILED', errors: [{ message: expect.stringContaining('The disk is full.') }] },
    ]);
  expect((await search('process-instances', { state: 'ACTIVE' })).items).toHaveLength(1);
});

it('deletes an ended instance at once, and a running one not at all', { tags: 'long' }, async () => {
  const { post, start, search } = await orderScene();
  const key = await start('order', '{"secret":1}');
  const remove = async () =>
    (await post(`/process-instances/${key}/deletion`, { operationReference: 7 })).status;
  expect(await remove()).toBe(409);
  await post(`/process-instances/${key}/cancellation`);
  expect([await remove(), await remove()]).toEqual([204, 404]);
  expect((await search('variables')).items).toEqual([]);
});

it('deletes a resource with its history over gRPC', { tags: 'long' }, async () => {
  const { server, post, start, search, itemStates } = await orderScene();
  const keys = await Promise.all([1, 2, 3].map(() => start('order')));
  for (const key of keys) await post(`/process-instances/${key}/cancellation`);
  const resourceKey = (await search('process-instances')).items[0].processDefinitionKey;
  const client = new GrevyClient({ transport: inProcess(server.gateway), environment: {} });
  onTestFinished(() => client.close());

  const deleted = await client.deleteResource({ resourceKey, deleteHistory: true });

  expect(deleted).toMatchObject({
    resourceKey,
    batchOperation: { batchOperationType: 'DELETE_PROCESS_INSTANCE' },
  });
  expect((await search('batch-operations')).items).toMatchObject([{ operationsTotalCount: 3 }]);
  expect(await itemStates(deleted.batchOperation)).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED']);
  expect((await search('process-instances')).items).toEqual([]);
});

it('leaves every change to the log: the read model has no method that writes, and the API opens no database', async () => {
  const port = await readFile(new URL('../../read-model/src/read-model.ts', import.meta.url), 'utf8');
  const members = [...port.matchAll(/^ {2}(?:readonly )?(\w+)[<(:]/gm)].map(([, name]) => name);
  expect(members).toEqual(['search', 'find', 'ask', 'progress', 'reached', 'onChange', 'close']);

  const sources = new URL('../src/', import.meta.url);
  const files = (await readdir(sources, { recursive: true })).filter((file) => file.endsWith('.ts'));
  for (const file of files) {
    expect(await readFile(new URL(file, sources), 'utf8'), file).not.toMatch(
      /\b(openDatabase|Projection|writeFile)\b/,
    );
  }
});
