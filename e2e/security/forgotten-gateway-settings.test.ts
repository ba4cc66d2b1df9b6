// A standalone gateway whose security settings were forgotten must not open a protected cluster.
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const EVENTUALLY = { timeout: 60_000, interval: 100 };
const PASSWORDS = {
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
};
const NO_PERMISSIONS = { CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'false' };

describe.skipIf(NATS_SERVER === undefined).each([
  { size: 1, env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' } },
  { size: 3, env: {} },
])('in front of $size brokers that require passwords', ({ size, env }) => {
  let cluster: RunningCluster;
  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size,
      partitionsCount: 1,
      env: { ...PASSWORDS, ...NO_PERMISSIONS, ...env },
    });
  });
  afterAll(() => cluster.destroy());

  async function startGateway(security = {}) {
    const [port] = await freePorts(1);
    const settings = { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port), ...security };
    const gateway = await startServer(['--contact-points', cluster.contactPoints], settings, 'gateway');
    onTestFinished(async () => void (await gateway.stop()));
    return gateway;
  }
  const search = async (gateway) => (await send(gateway, 'POST', '/variables/search', { body: {} })).status;

  test('a gateway without security settings serves nobody, and says why', async () => {
    const gateway = await startGateway();

    await expect.poll(gateway.output, EVENTUALLY).toContain('this gateway has no security settings');
    expect(await search(gateway)).toBe(503);
    expect(gateway.output()).not.toContain('Gateway is ready!');
  });

  test.each([
    ['the same settings', PASSWORDS, 401],
    ['the method none', { CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'none' }, 200],
    ['an unprotected API', { CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'true' }, 200],
  ])('a gateway with %s becomes ready', async (_, security, status) => {
    const gateway = await startGateway(security);

    await expect.poll(gateway.output, EVENTUALLY).toContain('Gateway is ready!');
    await expect.poll(() => search(gateway), EVENTUALLY).toBe(status);
  });
});
