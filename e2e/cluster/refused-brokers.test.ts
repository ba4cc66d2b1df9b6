// Brokers that do not fit into a running cluster end with the reason, and what only looks odd is said in the log.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePorts, NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';

/** Node.js as on a machine whose clock is ahead. */
const CLOCK_AHEAD = `--import=data:text/javascript,${encodeURIComponent(
  'const now = Date.now; Date.now = () => now() + 5000;',
)}`;

describe.skipIf(NATS_SERVER === undefined)('in a cluster of three', () => {
  let cluster: RunningCluster;

  beforeAll(async () => {
    // The last broker holds no partition.
    const env = { ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '2' };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
  });
  afterAll(() => cluster?.destroy());

  test('given a fourth broker with the node id of another one, then it ends and names that one', async () => {
    const [port] = await freePorts(1);
    const twin = cluster.startBesides('twin', 1, { ZEEBE_BROKER_NETWORK_INTERNALAPI_PORT: String(port) });
    await expect(twin).rejects.toThrow(
      /Another broker has node id 1: 127\.0\.0\.1:\d+\. Give each broker an id/,
    );
  });

  test.each([
    ['with a partition', 1],
    ['without one', 2],
  ])(
    'given a broker %s that comes back with other settings of the cluster, then it ends and says which',
    async (_, nodeId) => {
      await cluster.stopBroker(nodeId);
      const changed = cluster.startBesides(String(nodeId), nodeId, { ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '4' });
      await expect(changed).rejects.toThrow(
        /created with 1 partition, 3 brokers and replication factor 2; this broker is configured with 1 partition, 4 brokers and replication factor 2/,
      );
      await cluster.startBroker(nodeId);
    },
  );

  test('given an even number of copies, then each broker says that an odd one is better', () => {
    expect(cluster.broker(0).output()).toContain('Replication factor 2 is even');
  });

  test('given a broker whose clock is ahead, then the others say so', async () => {
    await cluster.stopBroker(2);
    const ahead = await cluster.startBesides('2', 2, { NODE_OPTIONS: CLOCK_AHEAD });
    await expect
      .poll(() => cluster.broker(0).output(), { timeout: 20_000 })
      .toMatch(/The clock of broker 2 is [45]\.\d s ahead/);
    await ahead.stop();
  });
});
