/** A broker whose settings do not fit its cluster or its data, on a real `nats-server`. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterEach, describe, expect, test } from 'vitest';
import type { ClusterSettings } from '../../packages/cluster/src/cluster-settings.js';
import { openCluster, type Cluster } from '../../packages/cluster/src/open-cluster.js';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

describe.skipIf(NATS_SERVER === undefined)('a cluster that was created with one partition', () => {
  let cluster: TestCluster;
  afterEach(() => cluster.destroy());

  async function restartedWith(
    change: Partial<ClusterSettings>,
    begin = async (broker: Cluster) => (await broker.log(1)).close(),
  ): Promise<void> {
    cluster = await TestCluster.create(1);
    const first = await cluster.start(0);
    await (await first.log(1)).close();
    await first.close();
    cluster.brokers.pop();
    const broker = await openCluster({ ...cluster.settings(0), ...change }, { runtime: SYSTEM_RUNTIME });
    try {
      await begin(broker);
    } finally {
      await broker.close();
    }
  }

  test('given the same settings, then the broker takes part again', async () => {
    await expect(restartedWith({})).resolves.toBeUndefined();
  });

  test('given another number of partitions, then it is refused', async () => {
    await expect(restartedWith({ partitionsCount: 3 })).rejects.toThrow(
      'This cluster was created with 1 partition, 1 broker and replication factor 1; this broker is configured with 3 partitions, 1 broker and replication factor 1.',
    );
  });

  test('given a broker that holds none of the partitions, then its settings are compared as well', async () => {
    const compare = (broker: Cluster) => broker.refuseOtherSettings();
    await expect(restartedWith({}, compare)).resolves.toBeUndefined();
    await cluster.destroy();
    await expect(restartedWith({ partitionsCount: 3 }, compare)).rejects.toThrow(/created with 1 partition/);
  });

  test('given another node id, then it does not take the data for its own', async () => {
    await expect(restartedWith({ nodeId: 1, clusterSize: 2 })).rejects.toThrow(
      /is that of broker-0, and this broker has node id 1/,
    );
  });
});

test.skipIf(NATS_SERVER === undefined)(
  'given a log whose servers have lost their data, when a broker has the state of it, then it is not created anew',
  async () => {
    const cluster = await TestCluster.create(1);
    try {
      const first = await cluster.start(0);
      await (await first.log(1, 0)).close();
      await first.close();
      await rm(join(cluster.settings(0).directory, 'jetstream'), { recursive: true });

      const broker = await cluster.start(0);

      await expect(broker.log(1, 120)).rejects.toThrow(
        /^The log of partition 1 is gone, but this broker has its state up to position 120\./,
      );
    } finally {
      await cluster.destroy();
    }
  },
);
