// Leadership and readiness follow progress when links are cut and disks are slow (ADR 35). The simulator has more cases.
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { leaderOfStream } from '@grevy/test-support/nats/log-extent';
import { HANGING_MS, SlowSyncs } from '@grevy/test-support/processes/slow-syncs';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const IS_LONG_RUN = process.env['GREVY_ALL_FAULTS'] === 'true';
const EVENTUALLY = { timeout: 90_000, interval: 500 };
const ALL = [0, 1, 2];
const slowSyncs = SlowSyncs.build();

describe.skipIf(NATS_SERVER === undefined)('three brokers under load', { timeout: 300_000 }, () => {
  let cluster: RunningCluster;
  let clients: readonly GatewayCalls[] = [];
  let load: NodeJS.Timeout;
  let sent = 0;
  /** The leader of partition 1 when a test begins, and its followers. */
  let [leader, second, third] = ALL;

  const publish = (nodeId: number) =>
    clients[nodeId].call('PublishMessage', { name: 'ping', correlationKey: String(sent++), timeToLive: 0 });
  const leadersSeenBy = async (nodeId: number) => {
    const { leaders } = await topologyOf(clients[nodeId]);
    return [leaders.get(1), leaders.get(2)];
  };
  const probes = (nodeId: number) => {
    const management = new ManagementCalls(cluster.broker(nodeId).managementAddress);
    return Promise.all(['/ready', '/health'].map(async (path) => (await management.get(path)).status));
  };
  const elections = () =>
    ALL.flatMap(
      (id) =>
        cluster
          .broker(id)
          .output()
          .match(/leader in epoch/g) ?? [],
    ).length;

  async function untilServing(nodeIds: readonly number[]): Promise<void> {
    for (const nodeId of nodeIds) {
      await expect.poll(() => Promise.all([publish(nodeId), publish(nodeId)]), EVENTUALLY).toHaveLength(2);
      await expect.poll(() => probes(nodeId), EVENTUALLY).toEqual([204, 204]);
    }
  }

  beforeAll(async () => {
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 2, isRelayed: true, slowSyncs });
    clients = ALL.map((nodeId) => new GatewayCalls(cluster.broker(nodeId).address));
    load = setInterval(() => void publish(sent % 3).catch(() => undefined), 200);
  });
  beforeEach(async () => {
    await untilServing(ALL);
    await expect.poll(async () => ([leader] = await leadersSeenBy(0)), EVENTUALLY).not.toContain(undefined);
    [second, third] = ALL.filter((nodeId) => nodeId !== leader);
  }, 300_000);
  afterEach(() => {
    cluster.network.heal();
    for (const nodeId of ALL) slowSyncs?.setDelay(nodeId, 0);
  });
  afterAll(async () => {
    clearInterval(load);
    for (const client of clients) client.close();
    await cluster?.destroy();
  });

  test.each(IS_LONG_RUN ? (['cutLink', 'cut'] as const) : (['cutLink'] as const))(
    'given one broken link (%s), then the third broker leads, and all gateways serve',
    async (cut) => {
      cluster.network[cut](leader, second);

      for (const nodeId of ALL)
        await expect.poll(() => leadersSeenBy(nodeId), EVENTUALLY).toEqual([third, third]);
      await untilServing(ALL);
    },
  );

  describe.skipIf(slowSyncs === undefined)('with slow syncs', () => {
    test.each(IS_LONG_RUN ? [2000, HANGING_MS] : [2000])(
      'given %i ms on the leader, then another broker leads the partition and its stream, and the log names the disk',
      async (delayMs) => {
        const streamLeader = () =>
          leaderOfStream(`${cluster.directory}/${second}/nats`, 'grevy_zeebe-cluster_log_1');
        await expect.poll(streamLeader, EVENTUALLY).toBe(`broker-${leader}`);

        cluster.slowSyncs.setDelay(leader, delayMs);

        await expect
          .poll(async () => (await leadersSeenBy(second))[0], EVENTUALLY)
          .toBeOneOf([second, third]);
        await expect.poll(streamLeader, EVENTUALLY).toBeOneOf([`broker-${second}`, `broker-${third}`]);
        await untilServing([second, third]);
        await expect
          .poll(cluster.broker(leader).output, EVENTUALLY)
          .toContain('The disk of the data directory is slow');
      },
    );

    if (IS_LONG_RUN) {
      test('given 2000 ms on all brokers, then the leaders stay', async () => {
        const before = elections();

        for (const nodeId of ALL) cluster.slowSyncs.setDelay(nodeId, 2000);
        await delay(45_000);

        expect(elections()).toBe(before);
      });
    }
  });

  test('given a follower without a majority, then it is neither ready nor healthy, and logs why', async () => {
    const leaders = await leadersSeenBy(0);
    const [follower] = ALL.filter((nodeId) => !leaders.includes(nodeId));
    const logged = cluster.broker(follower).output().length;

    for (const nodeId of ALL) if (nodeId !== follower) await cluster.kill(nodeId, { withServer: true });

    await expect.poll(() => probes(follower), EVENTUALLY).toEqual([503, 503]);
    await expect
      .poll(() => cluster.broker(follower).output().slice(logged), EVENTUALLY)
      .toContain('Partition 1 waits for its log');
  });
});
