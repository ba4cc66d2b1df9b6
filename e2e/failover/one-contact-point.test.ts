// A cluster whose brokers all name broker 0 as their only contact point, as many Compose files for Zeebe do.
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { ORDER_FILE } from '@grevy/test-support/models/order-file';
import { run } from '@grevy/test-support/processes/run-program';
import { expect, it, onTestFinished } from 'vitest';

it.skipIf(NATS_SERVER === undefined)(
  'two brokers find each other again while their contact point is down',
  async () => {
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, contactPoints: 'first' });
    onTestFinished(() => cluster.destroy());
    await Promise.all([0, 1, 2].map((nodeId) => cluster.stopBroker(nodeId)));

    await Promise.all([1, 2].map((nodeId) => cluster.startBroker(nodeId)));
    await cluster.kill(2, { withServer: true });
    const { address } = await cluster.startBroker(2);

    const deploy = async () => (await run('grevy', ['deploy', ORDER_FILE, '--address', address])).exitCode;
    await expect.poll(deploy, { timeout: 40_000 }).toBe(0);
  },
);
