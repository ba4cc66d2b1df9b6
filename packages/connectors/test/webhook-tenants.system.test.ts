// Two tenants with one webhook ID: the address changes its tenant only if an operator says so.
import { GatewayError, GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { processXml } from '@grevy/test-support/connectors/connector-models';
import { startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { RestGateway } from '../src/gateway/rest-gateway.js';
import { WebhookTenants } from '../src/inbound/webhook/webhook-tenants.js';
import { startConnectors } from '../src/index.js';

const POLLING = { timeout: 20_000, interval: 10 };
const log = { debug() {}, info() {}, warn() {}, error() {} };
let api, options, client, rest;
let revisions = 0;

beforeAll(async () => {
  api = await startEmbeddedApi({
    partitionCount: 3,
    settings: { multiTenancyEnabled: true },
    authenticate: () => ({ tenants: ['acme', 'globex'] }),
  });
  options = { address: api.gatewayAddress, restAddress: api.restAddress, environment: {} };
  client = new GrevyClient(options);
  rest = new RestGateway(client.settings);
});
afterAll(async () => {
  rest.close();
  await client.close();
  await api.stop();
});

/** @returns a function that deletes the version with its history */
async function deploy(id: string, tenantId: string) {
  const properties = webhook(id, { 'inbound.verificationExpression': `={body: {tenant: "${tenantId}"}}` });
  const content = Buffer.from(processXml(id, startEvent(`start-${++revisions}`, properties)));
  const { deployments } = await client.deployResource({ resources: [{ name: 'a.bpmn', content }], tenantId });
  const { processDefinitionKey } = deployments[0].process;
  const found = async () =>
    (await rest.post('/process-definitions/search', { filter: { processDefinitionKey } })).items;
  await expect.poll(found, POLLING).toHaveLength(1);
  return async () => {
    await rest.post(`/resources/${processDefinitionKey}/deletion`, { deleteHistory: true });
    await expect.poll(found, POLLING).toEqual([]);
  };
}

/** Calls the webhook at a new runtime. @returns the tenant that responds, or the status and the problem */
async function receiverOf(id: string, more = {}): Promise<string> {
  const connectors = await startConnectors({
    client: options,
    types: ['io.camunda:webhook:1'],
    webhookPort: 0,
    log,
    ...more,
  });
  try {
    const listeners = () => connectors.listeners().filter((each) => each.processDefinitionId === id);
    await expect.poll(listeners, POLLING).not.toEqual([]);
    const response = await fetch(`${connectors.webhookUrl()}/inbound/${id}`);
    return (await response.json()).tenant ?? `${response.status} ${listeners()[0].problem}`;
  } finally {
    await connectors.stop(0);
  }
}

it('keeps an address for its tenant through deletions and restarts, until it is moved', async () => {
  const deleteFirst = await deploy('orders', 'acme');
  await deploy('orders', 'globex');
  const deleteSecond = await deploy('orders', 'acme');
  expect(await receiverOf('orders')).toBe('acme');

  await deleteFirst();
  expect(await receiverOf('orders')).toBe('acme');
  await deleteSecond();
  expect(await receiverOf('orders')).toMatch(/^503 .*belongs to .* another tenant/);
  expect(await receiverOf('orders', { tenantIds: ['acme', 'globex'] })).toMatch(/^503 .*Choose the owner/);
  await deploy('orders', 'acme');
  expect(await receiverOf('orders')).toBe('acme');

  expect(await receiverOf('orders', { webhookTenants: { orders: 'globex' } })).toBe('globex');
  expect(await receiverOf('orders')).toBe('globex');
});

it('serves nobody if a deleted version may have had the address first', async () => {
  const deleteFirst = await deploy('refunds', 'acme');
  await deploy('refunds', 'globex');
  await deploy('refunds', 'acme');
  await deleteFirst();

  expect(await receiverOf('refunds')).toMatch(/^503 .*Choose the owner/);
});

it('lets tenants with runtimes of their own use the same ID', async () => {
  for (const tenantId of ['acme', 'globex']) {
    await deploy('own', tenantId);
    expect(await receiverOf('own', { tenantIds: [tenantId] })).toBe(tenantId);
  }
});

it('guesses no owner while the gateway is down, and keeps one in memory until it may store it', async () => {
  const post = vi
    .fn()
    .mockRejectedValueOnce(new GatewayError('POST', 'UNAVAILABLE', 'No leader.'))
    .mockRejectedValueOnce(new GatewayError('POST', 'PERMISSION_DENIED', 'No'))
    .mockImplementation(async (_path, { tenantId }) => ({ tenantId }));
  const tenants = new WebhookTenants({ rest: { post }, log });
  await expect(tenants.ownerOf('a', async () => 'globex')).rejects.toThrow('No leader.');
  expect(await tenants.ownerOf('a', async () => 'acme')).toBe('acme');

  tenants.forget('a');
  const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 3_600_000);
  onTestFinished(() => later.mockRestore());

  expect(await tenants.ownerOf('a', async () => 'globex')).toBe('acme');
  expect(post).toHaveBeenCalledTimes(3);
});
