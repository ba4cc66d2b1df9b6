// A broker that was removed by force comes back with its old data, and a new broker takes its place.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ClusterOperator } from '@grevy/test-support/cluster/cluster-operator';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';

const EVENTUALLY = { timeout: 90_000, interval: 500 };

test.skipIf(NATS_SERVER === undefined)(
  'a removed broker deletes its replicas without opening them, and a new broker restores the replication factor',
  async () => {
    const env = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
    const cluster = await RunningCluster.start({ size: 3, spareBrokers: 1, partitionsCount: 1, env });
    onTestFinished(() => cluster.destroy());
    const operator = new ClusterOperator(cluster.broker(0), EVENTUALLY.timeout);
    await cluster.kill(2, { withServer: true });
    const replicas = async () => Object.fromEntries(await operator.replicas());
    await operator.followGuide('--force');
    expect(await replicas()).toEqual({ 0: [1], 1: [1] });

    const { output } = await cluster.startBroker(2);

    await expect.poll(output, EVENTUALLY).toContain('The data of partition 1 has been deleted');
    expect(output()).not.toContain('Partition 1 has left this broker');
    expect(await readdir(join(cluster.directory, '2', 'partitions'))).toEqual([]);

    await cluster.stopBroker(2);
    await cluster.startBroker(3);
    await operator.followGuide('--add 3');
    expect(await replicas()).toEqual({ 0: [1], 1: [1], 3: [1] });

    await operator.followGuide('--replication-factor 2');
    expect(Object.values(await replicas()).flat()).toEqual([1, 1]);
  },
  300_000,
);
