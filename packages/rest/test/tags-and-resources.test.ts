// Tags, business ids, version tags and RPA scripts, as clients see them over REST and gRPC (spec 30 §6, §7).
import { GrevyClient, inProcess } from '@grevy/client';
import { partitionOfKey, keyFromText, subscriptionPartition } from '@grevy/protocol';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { replay } from '../../testing/src/replay/replay.js';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const ORDER = modelToXml(`process order versionTag=v1
  start: startEvent
  fork: parallelGateway
  run: serviceTask type=run links.script=bot binding=latest
  check: userTask
  f1: start -> fork
  f2: fork -> run
  f3: fork -> check`);
const SCRIPT = '{"id":"bot","versionTag":"2024","script":"Größe"}';

let api;
let client;
let resource;
const post = async (path, body) => (await send(api, 'POST', path, { body })).body;
const found = async (filter, path = '/process-instances/search') => (await post(path, { filter })).items;
const businessIds = async (filter) => (await found(filter)).map(({ businessId }) => businessId).sort();

beforeAll(async () => {
  api = await startEmbeddedApi({ partitionCount: 3 });
  client = new GrevyClient({ transport: inProcess(api.gateway) });
  [{ resource }] = (await (await deployed(api, SCRIPT, 'bot.rpa')).json()).deployments;
  await deployed(api, ORDER);
});
afterAll(async () => {
  await client.close();
  await api.stop();
});

it(
  'creates instances on the partition of their business id, and finds them by it and by their tags',
  { tags: 'long' },
  async () => {
    const overRest = await post('/process-instances', {
      processDefinitionId: 'order',
      businessId: 'A-1',
      tags: ['eu', 'vip', 'eu'],
    });
    const overGrpc = await client.createProcessInstance({
      bpmnProcessId: 'order',
      businessId: 'A-2',
      tags: ['eu'],
    });
    const plain = await post('/process-instances', { processDefinitionId: 'order' });

    expect([overRest, overGrpc, plain]).toMatchObject([
      { businessId: 'A-1', tags: ['eu', 'vip'] },
      { businessId: 'A-2', tags: ['eu'] },
      { businessId: null, tags: [] },
    ]);
    for (const { processInstanceKey, businessId } of [overRest, overGrpc]) {
      expect(partitionOfKey(keyFromText(processInstanceKey))).toBe(subscriptionPartition(businessId, 3));
    }
    expect(await businessIds({ processDefinitionVersionTag: 'v1' })).toEqual(['A-1', 'A-2', null]);
    expect(await businessIds({ tags: ['eu'] })).toEqual(['A-1', 'A-2']);
    expect(await businessIds({ tags: ['vip', 'eu'] })).toEqual(['A-1']);
    expect(await businessIds({ tags: ['e'] })).toEqual([]);
    expect(await businessIds({ businessId: { $like: '*-2' } })).toEqual(['A-2']);
    expect(await businessIds({ businessId: { $exists: false } })).toEqual([null]);
    expect(await found({ tags: ['vip'] }, '/user-tasks/search')).toMatchObject([{ tags: ['eu', 'vip'] }]);

    const { jobs } = await post('/jobs/activation', { type: 'run', timeout: 60_000, maxJobsToActivate: 9 });
    const job = jobs.find(({ processInstanceKey }) => processInstanceKey === overRest.processInstanceKey);
    expect(job.tags).toEqual(['eu', 'vip']);
    expect(JSON.parse(job.customHeaders.linkedResources)).toEqual([
      { resourceKey: resource.resourceKey, resourceType: 'RPA', linkName: 'script' },
    ]);
  },
);

it('rejects an invalid tag', async () => {
  expect(await post('/process-instances', { processDefinitionId: 'order', tags: ['1st'] })).toMatchObject({
    status: 400,
    detail: expect.stringContaining("the tag '1st'"),
  });
});

it('serves an RPA script until it is deleted', async () => {
  const [{ resource: other }] = (await (await deployed(api, SCRIPT, 'other.rpa')).json()).deployments;
  const path = `/resources/${other.resourceKey}`;

  expect(other).toMatchObject({ resourceId: 'bot', version: 2, resourceName: 'other.rpa' });
  expect((await send(api, 'GET', path)).body).toEqual({ ...other, versionTag: '2024' });
  expect((await send(api, 'GET', `${path}/content`)).body).toEqual(JSON.parse(SCRIPT));
  await post(`${path}/deletion`, {});
  expect((await send(api, 'GET', path)).status).toBe(404);
});

it.each([
  ['page.html', Buffer.from('<script>alert(1)</script>'), '<script>alert(1)</script>'],
  ['logo.png', Buffer.from([0x89, 0x50, 0, 0xff, 0xfe]), 406],
  ['latin-1.txt', Buffer.from('Jörg', 'latin1'), 406],
  ['utf-16.txt', Buffer.from('\ufeffJörg', 'utf16le'), 'Jörg'],
  ['replaced.txt', Buffer.from('J\ufffdrg'), 'J\ufffdrg'],
  ['empty', Buffer.alloc(0), ''],
])('gives a worker the linked file %s byte for byte, and never as a page', async (name, content, asText) => {
  const model = `process mail
    start: startEvent
    write: serviceTask type=write links.file=${name} binding=deployment
    f: start -> write`;
  await client.deployResource({
    resources: [
      { name: 'mail.bpmn', content: Buffer.from(modelToXml(model)) },
      { name, content },
    ],
  });
  await post('/process-instances', { processDefinitionId: 'mail' });
  const { jobs } = await post('/jobs/activation', { type: 'write', timeout: 600_000, maxJobsToActivate: 1 });
  const [{ resourceKey }] = JSON.parse(jobs[0].customHeaders.linkedResources);
  await expect.poll(() => found({ resourceKey }, '/resources/search')).toMatchObject([{ resourceId: name }]);

  const binary = await fetch(`http://${api.restAddress}/v2/resources/${resourceKey}/content/binary`);
  const text = await fetch(`http://${api.restAddress}/v2/resources/${resourceKey}/content`);

  expect(Buffer.from(await binary.arrayBuffer())).toEqual(content);
  expect(binary.headers.get('content-type')).toBe('application/octet-stream');
  expect(text.ok ? await text.text() : text.status).toBe(asText);
  expect(text.headers.get('content-type')).toMatch(text.ok ? /^text\/plain/ : /^application\/problem/);
  for (const { headers } of [binary, text].filter(({ ok }) => ok)) {
    expect(headers.get('x-content-type-options')).toBe('nosniff');
    expect(headers.get('content-security-policy')).toContain('sandbox');
  }
});

it(
  'makes a test of an instance that has not yet reached the target of its deployment binding',
  { tags: 'long' },
  async () => {
    const caller = `process caller
    start: startEvent
    run: serviceTask type=other links.script=bot binding=latest
    call: callActivity calls=child binding=deployment
    f1: start -> run
    f2: run -> call`;
    const file = (name, model) => ({ name, content: Buffer.from(modelToXml(model)) });
    await client.deployResource({
      resources: [file('caller.bpmn', caller), file('child.bpmn', 'process child\nstart: startEvent')],
    });
    const { processInstanceKey } = await client.createProcessInstance({
      bpmnProcessId: 'caller',
      businessId: 'B-1',
    });
    const records = () => send(api, 'GET', `/grevy/process-instances/${processInstanceKey}/records`);
    await expect.poll(async () => (await records()).status, { timeout: 20_000 }).toBe(200);

    const { test } = replay((await records()).body, { importFrom: 'grevy/testing' });

    expect(test).toContain('child.bpmn');
    expect(test).toContain("businessId: 'B-1'");
  },
);

it('rejects a query that is not UTF-8', async () => {
  expect((await send(api, 'GET', '/documents/a?storeId=J%F6rg')).body.detail).toBe(
    'The query is not encoded as UTF-8',
  );
});
