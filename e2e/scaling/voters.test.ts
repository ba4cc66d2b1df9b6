/** The voters of a real JetStream are the brokers of the cluster, and nobody else. */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { ClusterSettings } from '../../packages/cluster/src/cluster-settings.js';
import { brokerRole } from '../../packages/cluster/src/nats/server-configuration.js';
import { startConnected } from '../../packages/cluster/src/nats/start-connected.js';
import { openCluster, type Cluster } from '../../packages/cluster/src/open-cluster.js';
import { freePort } from '@grevy/test-support/network/free-port';
import { appendAt, leadEmptyLog } from '@grevy/test-support/nats/log-writing';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';
import { votersOf } from './voters.js';

const BROKERS = ['broker-0', 'broker-1', 'broker-2'];
const PATIENTLY = { timeout: 90_000 };

describe.skipIf(NATS_SERVER === undefined)('a running cluster of three', () => {
  let cluster: TestCluster;
  const voters = (nodeId = 0) => votersOf(cluster.settings(nodeId).directory);

  async function newcomer(name: string, change: Partial<ClusterSettings>): Promise<ClusterSettings> {
    const settings = cluster.settings(0);
    const internalApi = { host: '127.0.0.1', port: await freePort() };
    return { ...settings, internalApi, directory: `${settings.directory}-${name}`, ...change };
  }

  beforeAll(async () => {
    cluster = await TestCluster.create(3);
    await cluster.startAll();
    const log = await (cluster.brokers[0] as Cluster).log(1);
    await appendAt(await leadEmptyLog(log), 1);
    await log.close();
  });
  afterAll(() => cluster.destroy());

  test('refuses a broker with the node id of another one before it has started JetStream', async () => {
    const settings = await newcomer('duplicate', { nodeId: 1 });
    const refused = await openCluster(settings, { runtime: SYSTEM_RUNTIME });

    await expect(refused.log(1).finally(() => refused.close())).rejects.toThrow(
      /Another broker has node id 1/,
    );

    expect(existsSync(join(settings.directory, 'jetstream'))).toBe(false);
    expect(await voters()).toEqual(BROKERS);
  });

  test('takes a broker with a new disk although a stray voter has cost it its majority', async () => {
    // Given servers that neither check before they join nor remove anybody, as in older versions
    const startUnchecked = (settings: ClusterSettings) =>
      startConnected(settings, brokerRole(settings), SYSTEM_RUNTIME);
    await Promise.all(cluster.brokers.map((broker) => broker?.close()));
    const leaving = [cluster.settings(2), await newcomer('stray', { nodeId: 3, clusterSize: 4 })];
    const servers = await Promise.all(
      [cluster.settings(0), cluster.settings(1), ...leaving].map(startUnchecked),
    );
    onTestFinished(async () => void (await Promise.all(servers.map((server) => server.close()))));
    await expect.poll(() => voters(), PATIENTLY).toContain('broker-3');
    await expect.poll(() => voters(1), PATIENTLY).toContain('broker-3');
    await Promise.all(servers.slice(2).map((server) => server.close()));

    // When
    await rm(cluster.settings(2).directory, { recursive: true });
    const replaced = await cluster.start(2);
    const log = await replaced.log(1);

    // Then
    expect((await log.find(2)).position).toBe(1);
    await log.close();
    await expect.poll(() => voters(), PATIENTLY).toEqual(BROKERS);
    await expect.poll(() => replaced.hasCaughtUp(), PATIENTLY).toBe(true);
    expect(await voters(2)).toEqual(BROKERS);
  });
});
