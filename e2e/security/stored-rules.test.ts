// Real nodes whose settings have lost the rules of their installation, or add to them.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { run } from '@grevy/test-support/processes/run-program';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { basic } from '@grevy/test-support/server/configured-api';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const EVENTUALLY = { timeout: 90_000, interval: 100 };
const TOKEN = { GREVY_MANAGEMENT_TOKEN: 'a-token-of-sixteen-characters' };
const RULES = {
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_1_USERNAME: 'guest',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_1_PASSWORD: 'guest',
  CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
  CAMUNDA_PROCESSINSTANCECREATION_BUSINESSIDUNIQUENESSENABLED: 'true',
  GREVY_REST_MASKEDVARIABLES: 'iban',
  GREVY_JOBS_POLICIES_0_JOBTYPE: 'orders',
  GREVY_JOBS_POLICIES_0_PAUSED: 'true',
};
const ADMIN = basic('demo', 'demo');

const post = (node: RunningServer, path: string, body = {}, headers = ADMIN) =>
  send(node, 'POST', path, { body, headers });
const create = (node: RunningServer, businessId: string, headers = ADMIN) =>
  post(
    node,
    '/process-instances',
    { processDefinitionId: 'orders', businessId, variables: { iban: 'DE02', pin: 1 } },
    headers,
  );
const values = async (node: RunningServer, headers = ADMIN) =>
  (await post(node, '/variables/search', { sort: [{ field: 'name' }] }, headers)).body.items?.map(
    ({ value }) => value,
  );

/** What each kind of caller can read and do through a node. */
const behaviourOf = async (node: RunningServer) => ({
  anonymous: (await post(node, '/variables/search', {}, {})).status,
  guest: await values(node, basic('guest', 'guest')),
  admin: await values(node),
  duplicate: (await create(node, 'order-1')).status,
  policies: (await send(node, 'GET', '/grevy/job-policies', { headers: ADMIN })).body.items?.map(
    ({ paused }) => paused,
  ),
});
const PROTECTED = { anonymous: 401, guest: [], admin: ['"(hidden)"', '1'], duplicate: 409, policies: [true] };

test.skipIf(NATS_SERVER === undefined)(
  'a broker and a gateway without settings follow the rules of their cluster',
  async () => {
    const settings: Record<string, string>[] = [RULES, RULES, RULES];
    const cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 1,
      envOf: (nodeId) => settings[nodeId],
    });
    onTestFinished(() => cluster.destroy());
    await expect
      .poll(
        async () => (await deployed(cluster.broker(0), chargeProcess('orders'), 'orders.bpmn', ADMIN)).status,
        EVENTUALLY,
      )
      .toBe(200);
    expect((await create(cluster.broker(0), 'order-1')).status).toBe(200);
    const [port] = await freePorts(1);
    const own = {
      ...CLUSTER_ENVIRONMENT,
      ZEEBE_GATEWAY_CLUSTER_PORT: String(port),
      CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'true',
    };
    const gateway = await startServer(['--contact-points', cluster.contactPoints], own, 'gateway');
    onTestFinished(async () => void (await gateway.stop()));
    await expect.poll(() => behaviourOf(gateway), EVENTUALLY).toEqual(PROTECTED);

    // Two brokers lose their settings. The one that has kept them stops, so one of the others leads.
    for (const nodeId of [1, 2]) {
      settings[nodeId] = {};
      await cluster.stopBroker(nodeId);
      expect((await cluster.startBroker(nodeId)).output()).toMatch(/do not mention them: .*maskedVariables/);
    }
    await cluster.stopBroker(0);
    const others = [cluster.broker(1), cluster.broker(2), gateway];
    for (const node of others) await expect.poll(() => behaviourOf(node), EVENTUALLY).toEqual(PROTECTED);

    // What one broker adds applies on the running nodes.
    settings[0] = { GREVY_REST_MASKEDVARIABLES: 'pin', ...TOKEN };
    await cluster.startBroker(0);
    for (const node of others) {
      await expect.poll(() => values(node), EVENTUALLY).toEqual(['"(hidden)"', '"(hidden)"']);
      const management = new ManagementCalls(node.managementAddress);
      expect(await management.get('/actuator/loggers')).toMatchObject({
        status: 503,
        text: expect.stringContaining('grevy.management.token'),
      });
      await expect.poll(async () => (await management.get('/ready')).status, EVENTUALLY).toBe(204);
    }
    const shown = await run(
      'grevy',
      ['config', '--running', '--management-address', cluster.broker(0).managementAddress],
      { env: TOKEN },
    );
    expect(shown.stdout).toContain('grevy.rest.maskedVariables: "iban, pin" # stored, from broker 0');
    expect(shown.stdout).toContain('grevy.management.token: "set"');
    await expect
      .poll(
        async () =>
          (await post(gateway, '/audit-logs/search')).body.items.map(
            ({ entityDescription }) => entityDescription,
          ),
        EVENTUALLY,
      )
      .toContain('Rules: grevy.rest.maskedVariables, grevy.management.token');
    await expect
      .poll(
        async () => JSON.stringify((await send(gateway, 'GET', '/grevy/problems', { headers: ADMIN })).body),
        EVENTUALLY,
      )
      .toMatch(/SETTINGS_DIFFER.*Broker 1: The installation uses grevy.management.token/);
  },
);

test('a single server keeps its history and its rules through a misspelling and a purge, until it states others', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-rules-'));
  let server: RunningServer | undefined;
  onTestFinished(async () => {
    await server?.stop();
    await rm(directory, { recursive: true });
  });
  const restart = async (env: Record<string, string>) => {
    await server?.stop();
    return (server = await startServer(['--data', directory, '--controlled-clock'], env));
  };
  const instances = async () =>
    (await post(server, '/process-instances/search', {}, {})).body.items.map(({ businessId }) => businessId);
  // The history of `short` goes within a second, which shows that a cleanup has run.
  await restart({
    GREVY_READMODEL_RETENTION: '3650d',
    GREVY_READMODEL_RETENTIONOFPROCESS_SHORT: '1s',
    GREVY_REST_MASKEDVARIABLES: 'iban',
  });
  const runCase = async (processDefinitionId: string) => {
    await deployed(server, chargeProcess(processDefinitionId));
    const { body } = await post(
      server,
      '/process-instances',
      { processDefinitionId, businessId: processDefinitionId },
      {},
    );
    await post(server, `/process-instances/${body.processInstanceKey}/cancellation`, {}, {});
  };
  await runCase('orders');

  await restart({ GREVY_READMODEL_RETENSION: '3650d' });
  const management = () => new ManagementCalls(server.managementAddress);
  expect((await management().post('/actuator/clock/add', { offsetMilli: 100 * 86_400_000 })).status).toBe(
    200,
  );
  await runCase('short');
  await create(server, 'running', {});
  await expect.poll(instances, EVENTUALLY).toEqual(['orders', 'running']);

  await restart({ GREVY_READMODEL_RETENTION: '30d' });
  await expect.poll(instances, EVENTUALLY).toEqual(['running']);

  expect((await management().post('/actuator/cluster/purge')).status).toBeLessThan(300);
  await restart({});
  expect((await management().get('/actuator/rules')).body.rules).toContainEqual({
    path: 'grevy.rest.maskedVariables',
    value: 'iban',
    origin: 'stored, from broker 0',
  });
});

test('the start log of a single server is true under the stored rules', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-rules-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const logOf = async (env: Record<string, string>) => {
    const server = await startServer(['--data', directory], env);
    await server.stop();
    return server.output();
  };
  expect(await logOf(RULES)).toMatch(/has stored its first rules: .*maskedVariables is \\?"iban/);

  const log = await logOf({ GREVY_REST_MASKEDVARIABLES: 'pin' });

  expect(log).toMatch(/Compatibility: 8\.9 \(implied by the rule .*Exporters see 8\.3/);
  expect(log.match(/but the management port does not/g)).toHaveLength(1);
  expect(log).toMatch(/WARN.*maskedVariables has changed from .*iban.* to .*pin.*less strict/);
});
