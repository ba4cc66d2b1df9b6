// On a protected server, the role `connectors` is all that the inbound connectors need.
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { basic, startConfiguredApi } from '@grevy/test-support/server/configured-api';
import { startConnectors } from '../src/index.js';
import { processXml } from '@grevy/test-support/connectors/connector-models';
import { catchEvent, message, webhook } from './inbound-models.js';
import { loopbackResolver, startTarget } from '@grevy/test-support/network/loopback-target';

const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';

let api;
let admin: GrevyClient;
let connectors;

beforeAll(async () => {
  api = await startConfiguredApi({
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
    resolve: loopbackResolver,
    webhookPort: 0,
    discoveryIntervalMs: 20,
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
  });
});
afterAll(async () => {
  await connectors.stop(0);
  await admin.close();
  await api.stop();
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
