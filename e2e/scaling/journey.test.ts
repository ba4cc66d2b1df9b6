// While clients work, a single broker of the last release becomes three brokers, gets six partitions, grows to six brokers and
// shrinks to four.
import { join } from 'node:path';
import { status } from '@grpc/grpc-js';
import { expect, onTestFinished, test } from 'vitest';
import { download, expectContent, uploaded } from '@grevy/test-support/rest/document-calls';
import { send } from '@grevy/test-support/rest/rest-calls';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { CheckedDeliveries } from '@grevy/test-support/cluster/checked-deliveries';
import { CheckedLoad } from '@grevy/test-support/cluster/checked-load';
import { LISTENER, MAILED_ORDERS, PAID_ORDERS } from '@grevy/test-support/cluster/checked-processes';
import { ClusterOperator } from '@grevy/test-support/cluster/cluster-operator';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { freePorts, NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { expectEqualHistories } from '@grevy/test-support/cluster/stored-history';

const RELEASE = await releasedServer();
const ORDERS_PER_SECOND = 2;
const DELIVERY_PAUSE_MS = 3000;
const SLOW = { timeout: 60_000, interval: 250 };
const CHANGE_TIMEOUT_MS = 600_000;
/** These say that the command was not executed, so clients retry them. */
const RETRIED: readonly unknown[] = [status.UNAVAILABLE, status.RESOURCE_EXHAUSTED];
const DOCUMENT = 'An invoice that outlives the brokers which stored it.';

const ENVIRONMENT = {
  MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
  // Every change of a leader is a planned one, also on a busy machine.
  ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT: '30s',
};

const exportedBy = (nodeId: number, directory: string) => join(directory, `exported-${nodeId}.jsonl`);

/** The completed instances as the leaders of the moment tell them, by key. */
async function completedInstances(server: RunningServer): Promise<ReadonlyMap<string, object>> {
  const body = { filter: { state: 'COMPLETED' }, page: { limit: 10_000 } };
  const reply = await send(server, 'POST', '/process-instances/search', { body });
  expect(reply.status, JSON.stringify(reply.body)).toBe(200);
  return new Map(reply.body.items.map((item) => [item.processInstanceKey, item]));
}

test.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'a broker that grows into a cluster and shrinks again under load loses nothing and does nothing twice',
  async () => {
    const [port] = await freePorts(1);
    const cluster = await RunningCluster.prepare({
      size: 3,
      spareBrokers: 3,
      partitionsCount: 1,
      gatewayPorts: [port],
      env: ENVIRONMENT,
      envOf: (nodeId, directory) => ({
        ...notingExporter(exportedBy(nodeId, directory)),
        // Threads are costly to start. One old broker and one new one have their replicas on a thread.
        GREVY_BROKER_PARTITIONTHREADS: nodeId === 1 || nodeId === 3 ? '1' : '0',
      }),
    });
    onTestFinished(async ({ task }) => {
      const hasFailed = task.result?.state === 'fail';
      await cluster.destroy(hasFailed);
      if (hasFailed) console.log(`The logs and data of all brokers: ${cluster.directory}`);
    }, 60_000);
    const single = await startServer(
      ['--data', join(cluster.directory, '0'), '--port', String(port)],
      notingExporter(exportedBy(0, cluster.directory)),
      'start',
      RELEASE,
    );
    onTestFinished(async () => void (await single.stop('SIGKILL')));
    const calls = new GatewayCalls(single.address);
    onTestFinished(() => calls.close());
    const resources = Object.entries({ LISTENER, MAILED_ORDERS, PAID_ORDERS }).map(([name, content]) => ({
      name: `${name}.bpmn`,
      content,
    }));
    await calls.call('DeployResource', { resources });
    const deliveries = new CheckedDeliveries(single.address, 1, DELIVERY_PAUSE_MS);
    await deliveries.start();
    const load = new CheckedLoad([single.address], undefined, ORDERS_PER_SECOND);
    onTestFinished(() => load.close());

    let history: ReadonlyMap<string, object> = new Map();
    /** More instances end, and the leaders of the moment tell the same of the earlier ones as the leaders before them. */
    const expectProgress = async (asked: RunningServer) => {
      const before = history;
      const completedCount = async () => (history = await completedInstances(asked)).size;
      await expect.poll(completedCount, SLOW).toBeGreaterThan(before.size);
      expect([...before.keys()].map((key) => history.get(key))).toMatchObject([...before.values()]);
    };
    await expectProgress(single);

    expect(await single.stop('SIGTERM')).toBe(0);
    const [first] = await Promise.all([0, 1, 2].map((nodeId) => cluster.startBroker(nodeId)));
    await expectProgress(cluster.broker(2));
    const document = await uploaded(first, DOCUMENT);

    const operator = new ClusterOperator(first, CHANGE_TIMEOUT_MS);
    /** Asks a broker for the history and the document. */
    const expectChanged = async (brokerIds: readonly number[], asked: RunningServer) => {
      const listed = async () => {
        const { brokers, leaders } = await topologyOf(calls);
        return { brokers, ledPartitions: leaders.size };
      };
      await expect.poll(listed, SLOW).toEqual({ brokers: brokerIds, ledPartitions: 6 });
      await expectProgress(asked);
      await expectContent(download(asked, document), DOCUMENT);
    };
    await operator.change({ partitions: { count: 6 } });
    deliveries.expectPartitions(6);
    await expectChanged([0, 1, 2], cluster.broker(1));

    // As Helm does it: the new brokers start at once, and their settings still say three brokers and one partition.
    await Promise.all([3, 4, 5].map((nodeId) => cluster.startBroker(nodeId)));
    await operator.followGuide('--brokers 6');
    await expectChanged([0, 1, 2, 3, 4, 5], cluster.broker(5));

    // Without broker 2, partition 1 moves too, and with it the documents.
    await operator.followGuide('remove 2 5');
    expect(await Promise.all([2, 5].map((nodeId) => cluster.stopBroker(nodeId)))).toEqual([0, 0]);
    await expectChanged([0, 1, 3, 4], cluster.broker(3));

    const notes = () =>
      exportedNotes(cluster.ports.map((_, nodeId) => exportedBy(nodeId, cluster.directory)));
    await Promise.all([load.end(), deliveries.end(notes)]);
    expect([...load.failures.keys()].filter((code) => !RETRIED.includes(code))).toEqual([]);
    expect(new Set([...load.created].map((key) => BigInt(key) >> 51n)).size).toBe(6);
    const exportedEnds = async () => (await notes()).ended;
    await expect.poll(exportedEnds, SLOW).toEqual(new Map([...load.ended].map((key) => [key, 1])));
    expect((await notes()).missing).toEqual([]);
    await expect
      .poll(async () => new Set((await completedInstances(first)).keys()), SLOW)
      .toEqual(load.ended);
    await expectEqualHistories(cluster, await operator.replicas());
  },
  1_140_000,
);
