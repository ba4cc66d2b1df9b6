// Batch operations and deletions are on the log: a broker that was down, or a new leader, knows what the others know.
import { GrevyClient } from '@grevy/client';
import { expect, it, onTestFinished } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCES = 1200;
const SLOW = { timeout: 60_000, interval: 200 };

it.skipIf(NATS_SERVER === undefined)(
  'a cancelled operation stays cancelled, deleted history stays deleted, and a running operation survives a failover',
  { timeout: 240_000 },
  async () => {
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 2 });
    onTestFinished(() => cluster.destroy());
    const post = async (nodeId, path, body = {}) => send(cluster.broker(nodeId), 'POST', path, { body });
    const count = async (nodeId, filter) =>
      (await post(nodeId, '/process-instances/search', { filter, page: { limit: 1 } })).body.page?.totalItems;
    const operation = async (nodeId, key) =>
      (await send(cluster.broker(nodeId), 'GET', `/batch-operations/${key}`)).body;
    const start = async (nodeId, kind) => {
      // A partition may be without a leader for a moment, and then no operation is created.
      let response;
      const status = async () =>
        (response = await post(nodeId, `/process-instances/${kind}`, { filter: {} })).status;
      await expect.poll(status, SLOW).toBe(200);
      return response.body.batchOperationKey;
    };
    const client = new GrevyClient({ address: cluster.broker(0).address, environment: {} });
    await deployWork(client, 'order');
    for (let started = 0; started < INSTANCES; started += 100) await startWork(client, 'order', 100);
    await client.close();

    // given an operation that is suspended, and is then cancelled while a broker is down
    const cancelled = await start(0, 'cancellation');
    await post(0, `/batch-operations/${cancelled}/suspension`);
    await cluster.stopBroker(2);
    const { status } = await post(0, `/batch-operations/${cancelled}/cancellation`);
    // A very slow test may come after the end. The response has to be true either way.
    const endState = { 204: 'CANCELED', 409: 'COMPLETED' }[status];
    expect(endState).toBeDefined();
    const ended = (await operation(0, cancelled)).operationsCompletedCount;
    expect(await count(0, { state: 'ACTIVE' })).toBe(INSTANCES - ended);
    // and what it has ended is deleted meanwhile
    const deletion = await start(0, 'deletion');
    await expect
      .poll(() => operation(0, deletion), SLOW)
      .toMatchObject({ state: 'COMPLETED', operationsCompletedCount: ended });

    // when that broker is back, and the leader of the first partition is lost in the middle of another operation
    await cluster.startBroker(2);
    const calls = new GatewayCalls(cluster.broker(2).address);
    onTestFinished(() => calls.close());
    const lost = leaderOf(await topologyOf(calls), 1);
    const last = await start(2, 'cancellation');
    await cluster.kill(lost, { withServer: true });

    // then every item is executed once, and the others show the same history
    const rest = INSTANCES - ended;
    for (const nodeId of [0, 1, 2].filter((each) => each !== lost)) {
      await expect
        .poll(() => operation(nodeId, last), SLOW)
        .toMatchObject({
          state: 'COMPLETED',
          operationsTotalCount: rest,
          operationsCompletedCount: rest,
        });
      expect(await operation(nodeId, cancelled)).toMatchObject({
        state: endState,
        operationsCompletedCount: ended,
      });
      expect([await count(nodeId, {}), await count(nodeId, { state: 'TERMINATED' })]).toEqual([rest, rest]);
    }
  },
);
