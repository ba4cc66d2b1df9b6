// What an operator asks of one gateway or broker reaches the brokers that it is for, and holds when another one leads.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RECORDING_EXPORTER } from '@grevy/test-support/broker/exporting-partition';
import { leaderOfStream } from '@grevy/test-support/nats/log-extent';
import { send } from '@grevy/test-support/rest/rest-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { missingIn } from '@grevy/test-support/server/monitoring-queries';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCE = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
const ENDPOINTS = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
const POLLING = { timeout: 40_000, interval: 200 };
const MAX_LAG = 200;
/** Its number in the contract. */
const UNHEALTHY = 1;

interface ShownPartition {
  readonly exporterPhase: string;
  readonly exportedPosition: number;
}

describe.skipIf(NATS_SERVER === undefined)('a gateway in front of three brokers with an exporter', () => {
  let cluster: RunningCluster;
  let gateway: RunningServer;
  let calls: GatewayCalls;

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 1,
      env: { ...ENDPOINTS, GREVY_EXPORTING_MAXLAG: String(MAX_LAG) },
      envOf: (_, directory) => ({
        ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
        ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
        ZEEBE_BROKER_DATA_BACKUP_SCHEDULE: 'P1D',
        ZEEBE_BROKER_EXPORTERS_NOTES_JARPATH: RECORDING_EXPORTER,
        ZEEBE_BROKER_EXPORTERS_NOTES_ARGS_FILE: join(directory, 'notes'),
        ZEEBE_BROKER_EXPORTERS_NOTES_ARGS_FAILWHILEEXISTS: join(directory, 'target-is-down'),
      }),
    });
    const [port] = await freePorts(1);
    const env = { ...CLUSTER_ENVIRONMENT, ...ENDPOINTS, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
    gateway = await startServer(['--contact-points', cluster.contactPoints], env, 'gateway');
    calls = new GatewayCalls(gateway.address);
    const resources = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
    await calls.call('DeployResource', { resources });
  });
  afterAll(async () => {
    calls?.close();
    await gateway?.stop();
    await cluster?.destroy();
  });

  const manage = ({ managementAddress }: RunningServer) => new ManagementCalls(managementAddress);
  const create = async () =>
    String((await calls.call('CreateProcessInstance', INSTANCE))['processInstanceKey']);
  const shownAt = async (nodeId: number) => {
    const { body } = await manage(cluster.broker(nodeId)).get('/actuator/partitions');
    return (body as Readonly<Record<string, ShownPartition>>)['1'];
  };
  async function leader(but?: number): Promise<number> {
    const known = async () => (await topologyOf(calls)).leaders.get(1) ?? but;
    await expect.poll(known, POLLING).not.toBe(but);
    return (await known()) ?? 0;
  }

  test('given a gateway or a broker, then each reports all brokers, the replicas and the exporter', async () => {
    const leading = await leader();
    await create();

    for (const asked of [gateway, cluster.broker((leading + 1) % 3)]) {
      const shown = async () => (await send(asked, 'GET', '/grevy/cluster')).body;
      await expect.poll(shown, POLLING).toMatchObject({
        brokers: [0, 1, 2].map((nodeId) => ({ nodeId, state: 'UP' })),
        partitions: [
          {
            replicas: [
              { nodeId: leading, role: 'LEADER' },
              { role: 'FOLLOWER', lag: 0 },
              { role: 'FOLLOWER', lag: 0 },
            ],
            exporters: expect.arrayContaining([
              expect.objectContaining({ exporterId: 'notes', state: 'EXPORTING' }),
            ]),
          },
        ],
      });
      expect((await send(asked, 'GET', '/grevy/backups')).body).toMatchObject({ hasStore: true });
    }
  });

  test('given a scheduled backup and an instance, then the brokers have all that alerts and dashboard query', async () => {
    const leading = manage(cluster.broker(await leader()));
    await expect.poll(() => leading.metric('grevy_backups', { state: 'COMPLETED' }), POLLING).toBe(1);
    const atBroker = new GatewayCalls(cluster.broker(0).address);
    await atBroker.call('CreateProcessInstance', INSTANCE).finally(() => atBroker.close());
    const scrape = async (nodeId) => (await manage(cluster.broker(nodeId)).get('/actuator/prometheus')).text;

    await expect
      .poll(async () => missingIn((await Promise.all([0, 1, 2].map(scrape))).join('')), POLLING)
      .toEqual([]);
    expect(await leading.metric('grevy_nats_storage_bytes')).toBeGreaterThan(0);
    await expect.poll(() => leading.metric('grevy_nats_peers'), POLLING).toBe(3);
    await expect.poll(() => manage(gateway).metric('grevy_nats_healthy'), POLLING).toBe(1);
  });

  test('given a nats-server that is killed, then its broker logs it and counts the restart', async () => {
    const follower = ((await leader()) + 1) % 3;
    const metric = (name) => manage(cluster.broker(follower)).metric(name);
    expect(await metric('grevy_nats_restarts_total')).toBe(0);

    await cluster.killServer(follower);

    await expect.poll(() => metric('grevy_nats_restarts_total'), POLLING).toBe(1);
    await expect.poll(() => metric('grevy_nats_healthy'), POLLING).toBe(1);
    expect(cluster.broker(follower).output()).toContain('nats-server has exited with SIGKILL');
  });

  test('given a ban at the gateway and one at a follower, then the leader has both', async () => {
    const leading = await leader();
    const follower = cluster.broker((leading + 1) % 3);

    for (const asked of [gateway, follower]) {
      expect(await manage(asked).post(`/actuator/banning/${await create()}`)).toMatchObject({ status: 204 });
    }

    const banned = () => manage(cluster.broker(leading)).metric('zeebe_banned_instances_total');
    await expect.poll(banned, POLLING).toBe(2);
    const ofSecondPartition = String((2n << 51n) + 1n);
    expect(await manage(gateway).post(`/actuator/banning/${ofSecondPartition}`)).toMatchObject({
      status: 400,
    });
  });

  test('given one leader, then metrics and endpoints show the others as followers', async () => {
    const leading = await leader();

    for (const nodeId of cluster.ports.keys()) {
      expect(await manage(cluster.broker(nodeId)).metric('atomix_role')).toBe(nodeId === leading ? 3 : 1);
      expect(await shownAt(nodeId)).toMatchObject({
        streamProcessorPhase: nodeId === leading ? 'PROCESSING' : 'REPLAY',
      });
    }
  });

  test('given a worker that streams, then the gateway shows its stream and the brokers that have it', async () => {
    const worker = new GatewayCalls(gateway.address);

    worker.follow('StreamActivatedJobs', { type: 'mail', worker: 'w', timeout: 1000 });

    await expect
      .poll(async () => (await manage(gateway).get('/actuator/jobstreams')).body, POLLING)
      .toMatchObject({ remote: [], client: [{ jobType: 'mail', connectedTo: [0, 1, 2] }] });
    worker.close();
  });

  test('given an exporter that lags by as much as it may, then commands are refused until it has caught up', async () => {
    const down = join(cluster.directory, 'target-is-down');
    await writeFile(down, '');
    const outcome = () =>
      create().then(
        () => 'created',
        (error: unknown) => error,
      );

    await expect
      .poll(outcome, { ...POLLING, interval: 1 })
      .toMatchObject({ code: status.RESOURCE_EXHAUSTED });
    await rm(down);

    await expect.poll(outcome, POLLING).toBe('created');
  });

  test('given a pause at the gateway, then the next leader and a restarted one are paused, until it is resumed', async () => {
    expect(await manage(gateway).post('/actuator/exporting/pause')).toMatchObject({ status: 204 });
    const first = await leader();

    await cluster.stopBroker(first);
    const next = await leader(first);
    await create();

    await expect.poll(() => shownAt(next), POLLING).toMatchObject({ exporterPhase: 'PAUSED' });
    const refused = await manage(gateway).post('/actuator/exporting/pause');
    expect(refused).toMatchObject({
      status: 500,
      text: expect.stringContaining(`Broker ${first}`) as string,
    });
    await cluster.startBroker(first);
    expect(await shownAt(first)).toMatchObject({ exporterPhase: 'PAUSED' });
    const paused = (await shownAt(next))?.exportedPosition ?? 0;

    const resume = async () =>
      (await manage(cluster.broker(first)).post('/actuator/exporting/resume')).status;
    await expect.poll(resume, POLLING).toBe(204);

    for (const nodeId of cluster.ports.keys()) {
      expect(await shownAt(nodeId)).toMatchObject({ exporterPhase: 'EXPORTING' });
    }
    await expect.poll(async () => (await shownAt(next))?.exportedPosition, POLLING).toBeGreaterThan(paused);
  });

  test('given a new leader, then the stream of its log comes to be led on its machine', async () => {
    const first = await leader();
    const streamLeader = () =>
      leaderOfStream(join(cluster.directory, String(first), 'nats'), 'grevy_zeebe-cluster_log_1');
    await expect.poll(streamLeader, POLLING).toBe(`broker-${first}`);

    await cluster.kill(first, { withServer: false });

    await expect.poll(streamLeader, POLLING).toBe(`broker-${await leader(first)}`);
    const stateOfFirst = async () => (await send(gateway, 'GET', '/grevy/cluster')).body.brokers[first].state;
    await expect.poll(stateOfFirst, POLLING).toBe('DOWN');
    await cluster.startBroker(first);
  });

  test('given a leader whose log has no majority, then it says so and is unhealthy, until the others are back', async () => {
    const leading = await leader();
    const broker = cluster.broker(leading);
    const others = cluster.running.filter((nodeId) => nodeId !== leading);
    const health = async () => (await manage(broker).get('/health')).status;
    for (const nodeId of others) await cluster.kill(nodeId, { withServer: true });

    create().catch(() => undefined);

    await expect.poll(health, POLLING).toBe(503);
    expect(broker.output()).toContain('Partition 1 waits for its log');
    await expect
      .poll(() => calls.call('Topology', {}), POLLING)
      .toMatchObject({ brokers: [{ nodeId: leading, partitions: [{ health: UNHEALTHY }] }] });
    await Promise.all(others.map((nodeId) => cluster.startBroker(nodeId)));
    await expect.poll(health, POLLING).toBe(204);
  });
});
