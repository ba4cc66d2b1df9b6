// One command that outlasts the election timeout causes no failover (ADR 35).
import { expect, onTestFinished, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { modelToXml } from '@grevy/test-support/models/model-language';

const ALL = [0, 1, 2];
const ELECTION = /Partition \d: leader in epoch \d+/g;
const MODEL = `process interest
  start: startEvent
  table: scriptTask result=total script="=sum(for i in 1..rows return 1.0375 ** (i / rows))"
  f1: start -> table`;

test.skipIf(NATS_SERVER === undefined)(
  'given an expression at its budget on the main thread and on a partition thread, then the leaders stay, and no neighbour fails',
  { timeout: 300_000 },
  async () => {
    const cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 2,
      env: { ZEEBE_BROKER_GATEWAY_CLUSTER_REQUESTTIMEOUT: '120s' },
      envOf: (nodeId) => ({ GREVY_BROKER_PARTITIONTHREADS: String(nodeId % 2) }),
    });
    const client = new GatewayCalls(cluster.broker(2).address);
    onTestFinished(async () => {
      client.close();
      await cluster.destroy();
    }, 60_000);
    const start = (rows: number) =>
      client.callOnceDeployed('CreateProcessInstance', {
        bpmnProcessId: 'interest',
        version: -1,
        variables: JSON.stringify({ rows }),
      });
    const startOnEach = async (rows = 1) =>
      [await start(rows), await start(rows)]
        .map(({ processInstanceKey }) => BigInt(processInstanceKey) >> 51n)
        .sort();
    const logs = () => ALL.map((nodeId) => cluster.broker(nodeId).output()).join('\n');
    await client.call('DeployResource', {
      resources: [{ name: 'interest.bpmn', content: Buffer.from(modelToXml(MODEL)) }],
    });
    // Brokers are ready before the first elections, and a first leader may still give way to the preferred one.
    const leaders = async () => Object.fromEntries((await topologyOf(client)).leaders);
    await expect.poll(leaders, { timeout: 60_000 }).toEqual({ 1: 0, 2: 1 });
    await expect.poll(() => startOnEach(), { timeout: 60_000 }).toEqual([1n, 2n]);
    const elections = logs().match(ELECTION);

    const neighbours = [];
    const load = setInterval(() => {
      const message = { name: 'ping', correlationKey: String(neighbours.length), timeToLive: 0 };
      neighbours.push(client.call('PublishMessage', message).then(() => 'published', String));
    }, 500);
    onTestFinished(() => clearInterval(load));
    const busyPartitions = await startOnEach(1_500_000);
    await Promise.all([start(1), start(1)]);
    clearInterval(load);

    expect(busyPartitions).toEqual([1n, 2n]);
    expect(new Set(await Promise.all(neighbours))).toEqual(new Set(['published']));
    expect(logs().match(ELECTION), logs()).toEqual(elections);
  },
);
