// A link between the leaders of two partitions works in one direction only: what one partition has for the other arrives later.
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { CheckedLoad } from '@grevy/test-support/cluster/checked-load';
import { MAILED_ORDERS, PAID_ORDERS } from '@grevy/test-support/cluster/checked-processes';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const PARTITIONS = 2;
const CUT_MS = 4000;

describe.skipIf(NATS_SERVER === undefined)('three brokers with two partitions', () => {
  let cluster: RunningCluster;
  let calls: GatewayCalls;

  beforeAll(async () => {
    cluster = await RunningCluster.start({ size: 3, partitionsCount: PARTITIONS, isRelayed: true });
    calls = new GatewayCalls(cluster.broker(2).address);
  });
  afterAll(async () => {
    calls?.close();
    await cluster?.destroy();
  });

  test('given messages and a deployment while the link is cut, then they come to the other partition', async () => {
    // A leader may be lost while it has the request, and the same deployment again does no harm.
    const deploy = (gateway: GatewayCalls, name: string, content: Buffer) =>
      expect
        .poll(() => gateway.call('DeployResource', { resources: [{ name, content }] }), { timeout: 60_000 })
        .toHaveProperty('key');
    await expect
      .poll(async () => (await topologyOf(calls)).leaders.size, { timeout: 20_000 })
      .toBe(PARTITIONS);
    await deploy(calls, 'paid-orders.bpmn', PAID_ORDERS);
    await deploy(calls, 'mailed-orders.bpmn', MAILED_ORDERS);
    const load = new CheckedLoad([cluster.broker(2).address]);
    await expect.poll(() => load.created.size, { timeout: 20_000 }).toBeGreaterThan(10);
    const topology = await topologyOf(calls);
    const [from, to] = [leaderOf(topology, 1), leaderOf(topology, 2)];

    cluster.network.cut(from, to);
    // Not through the broker that no longer hears the leader of partition 1: that one answers that it has lost it.
    const beside = new GatewayCalls(cluster.broker(from).address);
    const healed = delay(CUT_MS).then(() => cluster.network.heal());
    await deploy(beside, 'meanwhile.bpmn', Buffer.from(chargeProcess('meanwhile')));
    await healed;
    beside.close();

    await load.end();
    await load.close();
    const partitions = async () => {
      const request = { bpmnProcessId: 'meanwhile', version: -1, variables: '{}' };
      const keys = Array.from({ length: PARTITIONS }, async () =>
        String((await calls.callOnceDeployed('CreateProcessInstance', request))['processInstanceKey']),
      );
      return new Set((await Promise.all(keys)).map((key) => BigInt(key) >> 51n)).size;
    };
    await expect.poll(partitions, { timeout: 40_000, interval: 500 }).toBe(PARTITIONS);
  });
});
