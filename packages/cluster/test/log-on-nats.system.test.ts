/** The log on a real `nats-server`, which must do what every log does. */
import { describe } from 'vitest';
import { describePartitionLog, type PartitionLogFixture } from '../../log/test/conformance/partition-log.js';
import { NATS_SERVER } from './nats-program.js';
import { TestCluster } from './test-cluster.js';

describe.skipIf(NATS_SERVER === undefined)('one broker', () => {
  describePartitionLog('the log on NATS JetStream', async (): Promise<PartitionLogFixture> => {
    const cluster = await TestCluster.create(1);
    const broker = await cluster.start(0);
    const open = () => broker.log(1);
    return { open, peer: open, isLasting: true, destroy: () => cluster.destroy() };
  });
});
