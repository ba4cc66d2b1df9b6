/** The log on a real `nats-server`, which must do what every log does. */
import { describe } from 'vitest';
import { describePartitionLog, type PartitionLogFixture } from '@grevy/test-support/log/partition-log';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';

describe.skipIf(NATS_SERVER === undefined)('one broker', () => {
  describePartitionLog('the log on NATS JetStream', async (): Promise<PartitionLogFixture> => {
    const cluster = await TestCluster.create(1);
    const broker = await cluster.start(0);
    const open = () => broker.log(1);
    return { open, peer: open, isLasting: true, destroy: () => cluster.destroy() };
  });
});
