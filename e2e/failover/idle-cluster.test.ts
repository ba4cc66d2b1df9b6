// Three brokers that start one after the other and have nothing to do: balanced leaders, little traffic, and alerts.
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { askServer, leaderOfStream } from '@grevy/test-support/nats/log-extent';

const PARTITION_IDS = [1, 2, 3];
const LONG = { timeout: 90_000 };

describe.skipIf(NATS_SERVER === undefined)('a new cluster', () => {
  let cluster: RunningCluster;
  let client: GatewayCalls;
  const natsDirectory = () => join(cluster.directory, '0', 'nats');

  beforeAll(async () => {
    cluster = await RunningCluster.prepare({
      size: 3,
      partitionsCount: 3,
      envOf: (nodeId) => ({ GREVY_BROKER_PARTITIONTHREADS: nodeId === 0 ? '2' : '0' }),
    });
    await Promise.all(
      [2, 1, 0].map((nodeId, turn) => delay(turn * 1500).then(() => cluster.startBroker(nodeId))),
    );
    client = new GatewayCalls(cluster.broker(0).address);
  });
  afterAll(async () => {
    client.close();
    await cluster.destroy();
  });

  async function leaders(): Promise<unknown[]> {
    const topology = await topologyOf(client);
    return PARTITION_IDS.map((partitionId) => topology.leaders.get(partitionId));
  }

  /** Waits for nine heartbeats in a row that say idle, with no probe or alert between them. Then a failure has to cause an alert. */
  function whenIdle(fail: () => Promise<void>): Promise<void> {
    return askServer(natsDirectory(), async (connection) => {
      let calm = 0;
      let alerts = 0;
      connection.subscribe('grevy.zeebe-cluster.*', {
        callback(_, message) {
          if (message.subject.endsWith('.alert')) [calm, alerts] = [0, alerts + 1];
          if (message.subject.endsWith('.beat'))
            calm = message.json<{ isIdle?: true }>().isIdle ? calm + 1 : 0;
        },
      });
      // With this subscription the probes would find somebody, so it ends before the failure.
      const probes = connection.subscribe('grevy.zeebe-cluster.node.*', { callback: () => void (calm = 0) });
      await expect.poll(() => calm, LONG).toBeGreaterThanOrEqual(9);
      probes.unsubscribe();
      await connection.flush();
      alerts = 0;
      await fail();
      await expect.poll(() => alerts, LONG).toBeGreaterThan(0);
    });
  }

  test('has one leader on each broker, with the leader of its stream beside it', async () => {
    await expect.poll(leaders, LONG).toEqual([0, 1, 2]);

    const streamLeaders = () =>
      Promise.all(
        PARTITION_IDS.map((id) => leaderOfStream(natsDirectory(), `grevy_zeebe-cluster_log_${id}`)),
      );
    await expect
      .poll(streamLeaders, { ...LONG, interval: 500 })
      .toEqual(['broker-0', 'broker-1', 'broker-2']);
  });

  test('becomes idle, and is alerted when a process ends', async () => {
    await whenIdle(() => cluster.kill(2, { withServer: false }));

    await expect.poll(leaders, LONG).toEqual([0, 1, 0]);
  });

  test('is alerted when a server ends that no process is connected to', async () => {
    await whenIdle(() => cluster.killServer(2));
  });
});
