// On a protected server, the role `connectors` is all that the inbound connectors need.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { basic, startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { startConnectors } from '../src/index.js';
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { catchEvent, message, startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { loopbackResolver, startTarget } from '@grevy/test-support/network/loopback-target';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';
const SECRET = 'a-"secret"-of-the-server';
const secrets = mkdtempSync(join(tmpdir(), 'grevy-secrets-'));
const warnings: string[] = [];

let api;
let admin: GrevyClient;
let connectors;

beforeAll(async () => {
  for (const name of ['api-key', 'BOUND']) writeFileSync(join(secrets, name), SECRET);
  api = await startConfiguredApi({
    CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH: secrets,
    CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
    [`${INITIAL}_USERS_0_USERNAME`]: 'ann',
    [`${INITIAL}_USERS_0_PASSWORD`]: 'ann',
    [`${INITIAL}_USERS_1_USERNAME`]: 'robot',
    [`${INITIAL}_USERS_1_PASSWORD`]: 'robot',
    [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'ann',
    [`${INITIAL}_DEFAULTROLES_CONNECTORS_USERS_0`]: 'robot',
  });
  const optionsOf = (username: string) => ({
    address: api.gatewayAddress,
    restAddress: api.restAddress,
    environment: {},
    basicAuth: { username, password: username },
  });
  admin = new GrevyClient(optionsOf('ann'));
  const ignore = () => undefined;
  connectors = await startConnectors({
    client: optionsOf('robot'),
    allow: ['127.0.0.1'],
    environment: {},
    secretHosts: { BOUND: ['elsewhere.test'] },
    resolve: loopbackResolver,
    webhookPort: 0,
    discoveryIntervalMs: 20,
    log: { debug: ignore, info: ignore, warn: (line: string) => warnings.push(line), error: ignore },
  });
});
afterAll(async () => {
  await connectors.stop(0);
  await admin.close();
  await api.stop();
  rmSync(secrets, { recursive: true });
});

const eventually = <T>(check: () => T) => vi.waitFor(check, { timeout: 20_000, interval: 10 });

function deploy(id: string, properties: Record<string, string>, messageName: string) {
  const xml = processXml(id, catchEvent('wait', properties, messageName), message(messageName, '=order'));
  return admin.deployResource({ resources: [{ name: `${id}.bpmn`, content: Buffer.from(xml) }] });
}

async function start(bpmnProcessId: string): Promise<string> {
  return (await admin.createProcessInstance({ bpmnProcessId, variables: { order: 'a' } })).processInstanceKey;
}

const completionOf = (key: string) =>
  eventually(async () => {
    const { body } = await send(api, 'GET', `/process-instances/${key}`, { headers: basic('ann', 'ann') });
    expect(body.state).toBe('COMPLETED');
  });

it('polls for a waiting instance, with its variables', async () => {
  const target = await startTarget(({ url }) => ({ order: url.slice(1) }));
  onTestFinished(() => target.close());
  const polling = {
    'inbound.type': 'io.camunda:http-polling:1',
    method: 'get',
    url: `="${target.url}/" + order`,
    httpRequestInterval: 'PT0.01S',
    correlationKeyExpression: '=body.order',
  };
  await deploy('poll', polling, 'polled');
  await completionOf(await start('poll'));
  expect(target.requests[0].url).toBe('/a');
});

it('serves the webhook of an older version while an instance waits there', async () => {
  const hook = (path: string) => webhook(path, { correlationKeyExpression: '=request.body.order' });
  await deploy('aging', hook('old'), 'old');
  const key = await start('aging');
  await deploy('aging', hook('new'), 'new');
  const versions = () =>
    connectors
      .listeners()
      .filter(({ processDefinitionId }) => processDefinitionId === 'aging')
      .flatMap(({ elements }) => elements.map(({ version }) => version));
  await eventually(() => expect(versions().sort()).toEqual([1, 2]));
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"order":"a"}' };
  await eventually(async () =>
    expect((await fetch(`${connectors.webhookUrl()}/inbound/old`, request)).status).toBe(200),
  );
  await completionOf(key);
});

it('reads the secret of a webhook from the server', async () => {
  const properties = webhook('guarded', {
    'inbound.auth.type': 'APIKEY',
    'inbound.auth.apiKey': '=camunda.secrets.`api-key`',
    'inbound.auth.apiKeyLocator': '=request.headers.key',
  });
  await admin.deployResource({
    resources: [
      { name: 'guarded.bpmn', content: Buffer.from(processXml('guarded', startEvent('start', properties))) },
    ],
  });
  const statusFor = async (key: string) =>
    (await fetch(`${connectors.webhookUrl()}/inbound/guarded`, { method: 'POST', headers: { key } })).status;

  await eventually(async () => expect(await statusFor(SECRET)).toBeLessThan(300));
  expect(await statusFor('camunda.secrets.api-key')).toBe(401);
});

it.each([
  ['`api-key`', ' 500', 1],
  ['BOUND', 'is bound to other hosts', 0],
])(
  'sends the secret %s of a job only where it may go, and keeps it out of its log',
  async (name, message, calls) => {
    const target = await startTarget(({ headers }, response) =>
      response.writeHead(500, `Not accepted ${headers['x-note']}`).end(),
    );
    onTestFinished(() => target.close());
    const inputs = {
      method: 'get',
      url: target.url,
      headers: `={"x-note": "is " + camunda.secrets.${name}}`,
    };
    const task = `<bpmn:serviceTask id="call">${taskExtensions({ type: 'io.camunda:http-json:1', inputs })}</bpmn:serviceTask>`;
    const xml = processXml(
      'outbound',
      `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="call"/>${task}`,
    );
    await admin.deployResource({ resources: [{ name: 'outbound.bpmn', content: Buffer.from(xml) }] });

    await start('outbound');

    await eventually(() => expect(warnings.join()).toContain(message));
    expect(target.requests.map(({ headers }) => headers['x-note'])).toEqual(
      Array(calls).fill(`is ${SECRET}`),
    );
    expect(warnings.join()).not.toMatch(/of-the-server|Not accepted/);
  },
);
