// Runs features on one cluster with one kill. A test of the cluster itself belongs in `../failover`.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { EVENTUALLY, PARTITIONS, type Feature, type KillContext, type Settings } from './feature.js';

interface Failover {
  readonly features: readonly Feature[];
  /** Whether all `after` parts start right at the kill, and so meet the election. Otherwise they run in turn. */
  readonly isConcurrent?: boolean;
  /** When the leader loses only its process, its `nats-server` keeps running. */
  readonly loses?: 'its machine' | 'its process';
}

/** The value of the metric `atomix_role` on a leader. */
const LEADER = 3;

function settingsOf(features: readonly Feature[]): Settings {
  const merged: Record<string, string> = {};
  for (const { name, settings = {} } of features)
    for (const [setting, value] of Object.entries(settings))
      if ((merged[setting] ??= value) !== value)
        throw new Error(
          `"${name}" sets ${setting} to ${value}, but another feature needs ${merged[setting]}.`,
        );
  return merged;
}

/** Waits until every partition has exactly one leader. It reads the metrics, because they need no sign-in. */
async function leaderOfFirstPartition(cluster: RunningCluster): Promise<number> {
  const leadersOf = async (partition: number) => {
    const roleAt = (nodeId: number) =>
      new ManagementCalls(cluster.broker(nodeId).managementAddress).metric('atomix_role', {
        partition: String(partition),
      });
    const roles = await Promise.all(cluster.running.map(roleAt));
    return cluster.running.filter((_nodeId, index) => roles[index] === LEADER);
  };
  const partitions = Array.from({ length: PARTITIONS }, (_, index) => index + 1);
  let leaders: number[][];
  await expect
    .poll(async () => (leaders = await Promise.all(partitions.map(leadersOf))), EVENTUALLY)
    .toEqual(partitions.map(() => [expect.any(Number)]));
  return leaders[0][0];
}

export function describeFailover({ features, isConcurrent = false, loses = 'its machine' }: Failover): void {
  const env = settingsOf(features);

  describe.skipIf(NATS_SERVER === undefined)('three brokers', { timeout: 300_000 }, () => {
    let cluster: RunningCluster;
    let killContext: KillContext | undefined;
    const gateways: RunningServer[] = [];
    const states = new Map<Feature, unknown>();
    const outcomes = new Map<Feature, Promise<void>>();

    async function startGateway(settings: Settings): Promise<RunningServer> {
      const [port] = await freePorts(1);
      const started = await startServer(
        ['--contact-points', cluster.contactPoints],
        { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port), ...settings },
        'gateway',
      );
      gateways.push(started);
      return started;
    }

    async function runAfter(feature: Feature): Promise<void> {
      expect(states.has(feature) && killContext !== undefined, 'The earlier parts have to pass.').toBe(true);
      await feature.after(killContext, states.get(feature));
    }

    beforeAll(async () => {
      // The brokers know only broker 0, as in many compose files. That broker usually leads partition 1, and is lost.
      cluster = await RunningCluster.start({
        size: 3,
        partitionsCount: PARTITIONS,
        contactPoints: 'first',
        env,
      });
    });

    afterAll(async () => {
      await Promise.all(gateways.map((each) => each.stop()));
      await cluster?.destroy();
    });

    describe('before the kill', () => {
      for (const feature of features)
        test(feature.name, async () => {
          await leaderOfFirstPartition(cluster);
          states.set(feature, await feature.before({ cluster, startGateway }));
        });
    });

    test(`the leader of partition 1 loses ${loses}`, async () => {
      const lost = await leaderOfFirstPartition(cluster);
      const context = { cluster, startGateway, lost, survivor: cluster.broker((lost + 1) % 3) };
      for (const [feature, state] of [...states].reverse())
        if (feature.atKill !== undefined) states.set(feature, await feature.atKill(context, state));
      await cluster.kill(lost, { withServer: loses === 'its machine' });
      killContext = context;

      // Vitest's concurrent tests cannot share `expect.poll`, so the parts run here, and the tests below report their outcomes.
      if (isConcurrent) for (const feature of features) outcomes.set(feature, runAfter(feature));
      await Promise.allSettled(outcomes.values());
    });

    describe('after the kill', () => {
      for (const feature of features) test(feature.name, () => outcomes.get(feature) ?? runAfter(feature));
    });

    for (const feature of features.filter(({ atRest }) => atRest !== undefined))
      test(`when all brokers have stopped, ${feature.name}`, async () => {
        await Promise.all(cluster.running.map((nodeId) => cluster.stopBroker(nodeId)));
        await feature.atRest(killContext);
      });
  });
}
