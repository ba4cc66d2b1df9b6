import { expect, onTestFinished, test } from 'vitest';
import { askServer } from '@grevy/test-support/nats/log-extent';
import { NATS_SERVER } from '@grevy/test-support/nats/nats-program';
import { TestCluster } from '@grevy/test-support/nats/test-cluster';
import { requestJetStream } from '../src/jetstream/jetstream-api.js';

test.skipIf(NATS_SERVER === undefined)(
  'given replicas that replay their Raft log, then replaced metadata stays deleted',
  async () => {
    const cluster = await TestCluster.create(3);
    onTestFinished(() => cluster.destroy());
    const [broker] = await cluster.startAll();
    const metadata = await broker.metadata(1);
    for (const text of ['old', 'new']) await metadata.write('replaced', Buffer.from(text));
    await metadata.write('later', Buffer.from('kept'));

    await Promise.all([0, 1, 2].map((nodeId) => cluster.killServer(nodeId)));

    await expect.poll(() => metadata.read('later').then(String), { timeout: 90_000 }).toBe('kept');
    const { state } = await askServer(cluster.settings(0).directory, (connection) =>
      requestJetStream(connection, 'STREAM.INFO.grevy_test_snapshot_1'),
    );
    expect(state.last_seq - state.messages).toBe(1);
    expect(String(await metadata.read('replaced'))).toBe('new');
  },
);
