// Each instance gets its event by the settings of its own version, whatever other versions allow.
import { once } from 'node:events';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Harness, processXml, startHarness } from '@grevy/test-support/connectors/connector-harness';
import {
  catchEvent,
  message,
  type Properties,
  startEvent,
  webhook,
} from '@grevy/test-support/connectors/inbound-models';
import { defineInboundConnector, type InboundContext, input, startConnectors } from '../src/index.js';

const KAFKA = 'io.camunda:connector-kafka-inbound:1';
const consumers: InboundContext[] = [];
/** In place of the consumer, so that a test can hand over events. */
const consumer = defineInboundConnector({
  type: KAFKA,
  inputs: { password: input.optional(input.text) },
  async listen(_inputs, context) {
    consumers.push(context);
    await once(context.signal, 'abort');
  },
});

let harness: Harness;
beforeAll(async () => {
  harness = await startHarness(
    { webhookPort: 0, discoveryIntervalMs: 30, inboundConnectors: [consumer] },
    { partitionCount: 2 },
  );
});
afterAll(() => harness.stop());

const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 10_000, interval: 5 });
const listenersOf = (id: string) =>
  harness.connectors.listeners().filter((each) => each.processDefinitionId === id);
const post = (path: string, body: object = {}) => harness.rest.post(path, body);
const resultOf = async (key: string) => (await harness.endOf(key)).variables.by;

const WITH_KEY = { 'inbound.auth.type': 'APIKEY', 'inbound.auth.apiKey': 'the-key-of-version-2' };
const KEY = { Authorization: 'Bearer the-key-of-version-2' };
const by = (name: string, more: Properties = {}) => ({
  correlationKeyExpression: '=request.body.order',
  resultExpression: `={by: "${name}"}`,
  ...more,
});

async function deployModel(id: string, elements: string, beside: string) {
  const [{ process }] = (await harness.deploy(processXml(id, elements, beside))).deployments;
  await eventually(() =>
    expect(listenersOf(id).map(({ elements: [first] }) => first.version)).toContain(process.version),
  );
  return process.processDefinitionKey;
}

const deploy = (id: string, properties: Properties) =>
  deployModel(id, catchEvent('hook', webhook(id, properties), id), message(id, '=order'));

async function start(processDefinitionKey: string, order: string) {
  const { processInstanceKey } = await eventually(() =>
    post('/process-instances', { processDefinitionKey, variables: { order } }),
  );
  await eventually(async () =>
    expect(await harness.search('message-subscriptions', { processInstanceKey })).toHaveLength(1),
  );
  return processInstanceKey;
}

async function call(
  path: string,
  body: object,
  headers: Properties = {},
  url = harness.connectors.webhookUrl(),
) {
  const response = await fetch(`${url}/inbound/${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  await response.text();
  return response.status;
}

/** Deploys version 1 with an instance that waits for the order `old`, and then version 2. */
async function twoVersions(id: string, first: Properties, second: Properties) {
  const v1 = await deploy(id, first);
  const old = await start(v1, 'old');
  const v2 = await deploy(id, second);
  await eventually(() => expect(listenersOf(id).flatMap(({ elements }) => elements)).toHaveLength(2));
  return { v1, old, v2 };
}

it.each(['AUTO', ''])('gives each instance the result of its version (deduplication: "%s")', async (mode) => {
  const [id, shared] = [`result${mode}`, { deduplicationMode: mode }];
  const { v1, old, v2 } = await twoVersions(id, by('v1', shared), by('v2', shared));
  const young = await start(v2, 'young');
  for (const order of ['young', 'early', 'old']) expect(await call(id, { order })).toBe(200);

  expect([await resultOf(old), await resultOf(young)]).toEqual(['v1', 'v2']);
  expect(await resultOf(await start(v1, 'early'))).toBe('v1');
});

it('applies the condition and the correlation key of each version', async () => {
  const second = by('v2', {
    correlationKeyExpression: '=request.body.id',
    activationCondition: '=request.body.paid',
  });
  const { old, v2 } = await twoVersions('keys', by('v1'), second);
  const young = await start(v2, 'young');

  expect(await call('keys', { order: 'young', id: 'young', paid: false })).toBe(422);
  expect(await call('keys', { order: 'other', id: 'young', paid: true })).toBe(200);
  expect(await call('keys', { order: 'old' })).toBe(200);
  expect([await resultOf(old), await resultOf(young)]).toEqual(['v1', 'v2']);
});

it('protects the instances of version 2 with its API key, and serves version 1 without', async () => {
  const { old, v2 } = await twoVersions('guarded', by('v1'), by('v2', WITH_KEY));
  const [young, twin] = [await start(v2, 'young'), await start(v2, 'old')];

  expect([await call('guarded', { order: 'young' }), await call('guarded', { order: 'none' })]).toEqual([
    401, 401,
  ]);
  expect(await call('guarded', { order: 'old' })).toBe(200);
  expect(await resultOf(old)).toBe('v1');
  for (const order of ['young', 'old']) expect(await call('guarded', { order }, KEY)).toBe(200);
  expect([await resultOf(young), await resultOf(twin)]).toEqual(['v2', 'v2']);
});

it('keeps a buffered event from a later version with an API key, but not from one with another result', async () => {
  const echo = (more: Properties = {}) => by('', { resultExpression: '={by: request.body.by}', ...more });
  await deploy('buffered', echo());
  for (const order of ['a', 'b']) expect(await call('buffered', { order, by: 'stranger' })).toBe(200);
  expect(await resultOf(await start(await deploy('buffered', by('v2')), 'a'))).toBe('stranger');

  const guarded = await start(await deploy('buffered', echo(WITH_KEY)), 'b');
  expect(await call('buffered', { order: 'b', by: 'partner' }, KEY)).toBe(200);
  expect(await resultOf(guarded)).toBe('partner');
});

it('buffers for a suspended instance, and applies the guard of the version to which it is migrated', async () => {
  const withId = { messageIdExpression: '="id"' };
  const { v1, old, v2 } = await twoVersions('moved', by('v1', withId), by('v2', { ...WITH_KEY, ...withId }));
  const staying = await start(v1, 'staying');
  for (const key of [old, staying]) await post(`/process-instances/${key}/suspension`);
  for (const order of ['old', 'staying']) expect(await call('moved', { order })).toBe(200);
  await post(`/process-instances/${staying}/resumption`);
  expect(await resultOf(staying)).toBe('v1');

  // The event for `old` is buffered, and has the same id.
  const young = await start(v2, 'old');
  expect(await call('moved', { order: 'old' }, KEY)).toBe(200);
  expect(await resultOf(young)).toBe('v2');

  const migrated = await start(v1, 'migrated');
  await post(`/process-instances/${migrated}/migration`, {
    targetProcessDefinitionKey: v2,
    mappingInstructions: [{ sourceElementId: 'hook', targetElementId: 'hook' }],
  });
  await eventually(async () =>
    expect(
      await harness.search('message-subscriptions', {
        processInstanceKey: migrated,
        processDefinitionKey: v2,
      }),
    ).toHaveLength(1),
  );
  await call('moved', { order: 'migrated' });
  expect(await call('moved', { order: 'migrated' }, KEY)).toBe(200);
  expect(await resultOf(migrated)).toBe('v2');
});

it('serves a draining version, also while the newest is not valid', async () => {
  const { v1, old } = await twoVersions('draining', by('v1'), by('v2', { resultExpression: '={a:' }));
  await post(`/resources/${v1}/deletion`);

  await eventually(() =>
    expect(listenersOf('draining')[0].problem).toContain('resultExpression is not valid'),
  );
  expect([await call('draining', { order: 'none' }), await call('draining', { order: 'old' })]).toEqual([
    503, 200,
  ]);
  expect(await resultOf(old)).toBe('v1');
});

it('reads a new version at once when an event arrives before the next discovery', async () => {
  const starting = (properties: Properties) => startEvent('hook', webhook('sudden', properties), 'sudden');
  await deployModel('sudden', starting(by('v1')), message('sudden'));
  const slow = await startConnectors({
    ...harness.connectorOptions,
    types: ['io.camunda:webhook:1'],
    discoveryIntervalMs: 600_000,
  });
  try {
    await eventually(async () =>
      expect(await call('sudden', { order: 'a' }, {}, slow.webhookUrl())).toBe(200),
    );
    await deployModel('sudden', starting(by('v2', WITH_KEY)), message('sudden'));
    await eventually(async () =>
      expect(
        await harness.search('message-subscriptions', {
          processDefinitionId: 'sudden',
          processDefinitionVersion: 2,
        }),
      ).toHaveLength(2),
    );
    expect(await call('sudden', { order: 'b' }, {}, slow.webhookUrl())).toBe(401);
  } finally {
    await slow.stop(0);
  }
});

it('has one consumer for all versions that read a topic, and keeps it if the newest lacks a secret', async () => {
  const version = (name: string, more: Properties = {}) => {
    const properties = {
      'inbound.type': KAFKA,
      'topic.topicName': 'paid',
      ...by(name),
      correlationKeyExpression: '=key',
      ...more,
    };
    return deployModel('topic', catchEvent('wait', properties, 'topic'), message('topic', '=order'));
  };
  const first = await start(await version('v1'), 'first');
  const second = await start(await version('v2', { autoOffsetReset: 'earliest' }), 'second');
  await version('v3', { password: '{{secrets.NONE}}' });
  await eventually(() =>
    expect(listenersOf('topic')).toMatchObject([
      { elements: { length: 3 }, problem: expect.stringContaining('NONE') },
    ]),
  );

  const [running, ...others] = consumers.filter(({ signal }) => !signal.aborted);
  for (const key of ['first', 'second']) await running.correlate({ key });
  expect([others.length, await resultOf(first), await resultOf(second)]).toEqual([0, 'v1', 'v2']);
});

it('takes the result from inbound.variableMapping, and names a stored connection as not supported', async () => {
  const mapped = {
    correlationKeyExpression: '=request.body.order',
    'inbound.variableMapping': '={by: "mapping"}',
  };
  const key = await start(await deploy('mapped', mapped), 'a');
  expect(await call('mapped', { order: 'a' })).toBe(200);
  expect(await resultOf(key)).toBe('mapping');

  await deploy(
    'stored',
    by('', { 'inbound.type': 'io.camunda:slack-webhook:1', 'inbound.slackCredential': '=a' }),
  );
  await eventually(() => expect(listenersOf('stored')[0].problem).toContain('inbound.slackCredential'));
});
