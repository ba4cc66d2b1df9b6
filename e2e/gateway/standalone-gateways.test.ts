// Gateways without a broker in front of a cluster, started with a command and with Zeebe's variables.
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { download, expectContent, uploaded } from '@grevy/test-support/rest/document-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { Browser } from '@grevy/test-support/server/configured-api';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

test.skipIf(NATS_SERVER === undefined)(
  'given a single broker without its gateway, then another one serves it',
  async () => {
    const cluster = await RunningCluster.start({
      size: 1,
      partitionsCount: 1,
      env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
    });
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) },
      'gateway',
    );
    const client = new GatewayCalls(gateway.address);

    const content = Buffer.from(chargeProcess('orders'));
    await client.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
    const created = await client.call('CreateProcessInstance', {
      bpmnProcessId: 'orders',
      version: -1,
      variables: '{}',
    });

    expect(created).toMatchObject({ bpmnProcessId: 'orders', version: 1 });
    await expectContent(download(gateway, await uploaded(gateway, 'invoice')), 'invoice');
    expect(gateway.output()).toContain(
      `Connecting to the cluster zeebe-cluster at ${cluster.contactPoints}, without TLS`,
    );

    // A load balancer must keep the gateway while it waits for a leader, so only a stall makes it unready.
    await cluster.stopBroker(0);
    const management = new ManagementCalls(gateway.managementAddress);
    await expect.poll(async () => (await management.get('/ready')).status, { timeout: 120_000 }).toBe(503);
    expect(JSON.stringify((await management.get('/actuator/health')).body)).toMatch(
      /reaches no broker|has no leader/,
    );
    client.close();
    await gateway.stop();
    await cluster.destroy();
  },
);

test.skipIf(NATS_SERVER === undefined)(
  'given a cluster without any secret, then all its gateways serve a session, and none after its sign-out',
  async () => {
    const env = {
      GREVY_CLUSTER_SECRET: undefined,
      GREVY_READMODEL_ENABLED: 'false',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
    };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
    onTestFinished(() => cluster.destroy());
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      { ...CLUSTER_ENVIRONMENT, ...env, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) },
      'gateway',
    );
    onTestFinished(() => gateway.stop());
    const servers = [gateway, ...cluster.running.map((nodeId) => cluster.broker(nodeId))];
    const browser = new Browser(cluster.broker(2));
    const everywhere = () => Promise.all(servers.map((server) => browser.copy(server).me()));

    await browser.logIn('demo', 'demo');
    expect(await everywhere()).toMatchObject(servers.map(() => ({ username: 'demo' })));

    await browser.copy(gateway).fetch('/operate/sign-out', { method: 'POST' });
    expect(await everywhere()).toEqual([401, 401, 401, 401]);
  },
);

describe.skipIf(NATS_SERVER === undefined)('two gateways in front of three brokers', () => {
  let cluster: RunningCluster;
  let gateways: readonly RunningServer[];
  let clients: readonly GatewayCalls[];

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 2,
      env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
    });
    const [first, second] = await freePorts(2);
    const contactPoint = cluster.contactPoints.split(',')[0] ?? '';
    gateways = await Promise.all([
      startServer(
        ['--contact-points', contactPoint],
        { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(first) },
        'gateway',
      ),
      startServer([], {
        ...CLUSTER_ENVIRONMENT,
        ZEEBE_STANDALONE_GATEWAY: 'true',
        ZEEBE_GATEWAY_CLUSTER_PORT: String(second),
        ZEEBE_GATEWAY_CLUSTER_CONTACTPOINT: contactPoint,
        ZEEBE_GATEWAY_CLUSTER_MEMBERID: 'gateway',
      }),
    ]);
    clients = gateways.map(({ address }) => new GatewayCalls(address));
  });

  afterAll(async () => {
    for (const client of clients ?? []) client.close();
    await Promise.all((gateways ?? []).map((gateway) => gateway.stop()));
    await cluster?.destroy();
  });

  test('a gateway serves the metrics of its process', async () => {
    const management = new ManagementCalls(gateways[0].managementAddress);

    expect(await management.metric('process_resident_memory_bytes')).toBeGreaterThan(0);
    expect(await management.metric('nodejs_eventloop_lag_p99_seconds')).toBeDefined();
  });

  test('given a poll at one gateway, when the leaders change and an instance is created at the other, then it gets the job', async () => {
    const [first, second] = clients;
    if (first === undefined || second === undefined) throw new Error('There are two gateways.');
    await expect.poll(async () => (await topologyOf(first)).leaders.size).toBe(2);
    const content = Buffer.from(chargeProcess('orders'));
    await first.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
    await cluster.kill(leaderOf(await topologyOf(first), 1), { withServer: false });
    const poll = first.collect('ActivateJobs', {
      type: 'orders',
      worker: 'w',
      timeout: 60_000,
      maxJobsToActivate: 1,
      requestTimeout: 60_000,
    });

    const created = await second.callOnceDeployed('CreateProcessInstance', {
      bpmnProcessId: 'orders',
      version: -1,
      variables: '{}',
    });

    const jobs = (await poll).flatMap(
      (answer) => answer['jobs'] as { readonly processInstanceKey: string }[],
    );
    expect(jobs.map(({ processInstanceKey }) => processInstanceKey)).toEqual([created['processInstanceKey']]);
  });

  test('given a job stream, when all brokers are lost and come back, then the gateway shows it, and jobs are pushed again', async () => {
    const [first, second] = clients;
    if (first === undefined || second === undefined) throw new Error('There are two gateways.');
    const resources = [{ name: 'pushed.bpmn', content: Buffer.from(chargeProcess('pushed')) }];
    await expect.poll(() => first.call('DeployResource', { resources })).toHaveProperty('key');
    const pushed = first.follow('StreamActivatedJobs', { type: 'pushed', worker: 'w', timeout: 600_000 });
    const create = () =>
      second.call('CreateProcessInstance', { bpmnProcessId: 'pushed', version: -1, variables: '{}' });
    const brokers = async () => (await topologyOf(second)).brokers;

    await Promise.all(cluster.running.map((nodeId) => cluster.kill(nodeId, { withServer: true })));
    await expect.poll(brokers).toEqual([]);
    await expect(create()).rejects.toMatchObject({ code: status.UNAVAILABLE });
    await Promise.all([0, 1, 2].map((nodeId) => cluster.startBroker(nodeId)));

    await expect.poll(brokers, { timeout: 60_000 }).toEqual([0, 1, 2]);
    const pushingPartitions = async () => {
      await create();
      return new Set(pushed.map(({ key }) => BigInt(String(key)) >> 51n));
    };
    await expect.poll(pushingPartitions, { timeout: 60_000, interval: 250 }).toEqual(new Set([1n, 2n]));
  });
});
