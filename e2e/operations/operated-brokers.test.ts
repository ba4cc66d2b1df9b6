// What operators ask of a cluster holds wherever a partition is led: pauses, a full disk, the preferred leaders.
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCE = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
const RESOURCES = [{ name: 'orders.bpmn', content: Buffer.from(chargeProcess('orders')) }];
/** More than any disk has. */
const NO_DISK_IS_ENOUGH = { ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: '900000GB' };

describe.skipIf(NATS_SERVER === undefined)('three brokers with one partition', () => {
  let cluster: RunningCluster;

  beforeAll(async () => {
    const env = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
    const envOf = (nodeId: number) => (nodeId === 0 ? NO_DISK_IS_ENOUGH : {});
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env, envOf });
  });
  afterAll(() => cluster?.destroy());

  async function ask<T>(nodeId: number, request: (calls: GatewayCalls) => Promise<T>): Promise<T> {
    const calls = new GatewayCalls(cluster.broker(nodeId).address);
    try {
      return await request(calls);
    } finally {
      calls.close();
    }
  }
  /** As a broker knows it. */
  const leader = (nodeId: number) => ask(nodeId, async (calls) => (await topologyOf(calls)).leaders.get(1));
  const manage = (nodeId: number) => new ManagementCalls(cluster.broker(nodeId).managementAddress);
  const phaseAt = async (nodeId: number) => {
    const { body } = await manage(nodeId).get('/actuator/partitions');
    return (body as Readonly<Record<string, { readonly streamProcessorPhase: string }>>)['1']
      ?.streamProcessorPhase;
  };

  test('given a leader without disk space, then clients are refused until another broker leads', async () => {
    // Who was there first may lead at the beginning.
    const preferred = async () => {
      await manage(2).post('/actuator/rebalance');
      return leader(2);
    };
    await expect.poll(preferred, { timeout: 20_000, interval: 1000 }).toBe(0);
    const deploy = (calls: GatewayCalls) => calls.call('DeployResource', { resources: RESOURCES });
    await expect(ask(2, deploy)).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
    expect(await phaseAt(0)).toBe('PAUSED');

    await cluster.stopBroker(0);

    await expect.poll(() => leader(2), { timeout: 20_000 }).toBeGreaterThan(0);
    await ask(2, deploy);
    const created = await ask(2, (calls) => calls.call('CreateProcessInstance', INSTANCE));
    expect(created).toMatchObject({ bpmnProcessId: 'orders' });
    await cluster.startBroker(0);
  });

  test('given another leader than the preferred one, when the cluster is rebalanced, then that one leads', async () => {
    await expect.poll(() => leader(0), { timeout: 20_000 }).toBeGreaterThan(0);
    expect(await manage(2).post('/actuator/rebalance')).toMatchObject({ status: 200 });
    await expect.poll(() => leader(2), { timeout: 20_000 }).toBe(0);
  });

  test('given a pause at all brokers, when each of them is restarted, then whoever leads is paused until it ends', async () => {
    const all = [...cluster.ports.keys()];
    for (const nodeId of all) await manage(nodeId).post('/actuator/partitions/pauseProcessing');

    for (const nodeId of all) {
      await cluster.stopBroker(nodeId);
      await cluster.startBroker(nodeId);
    }

    // The one without disk space is paused anyway.
    await cluster.stopBroker(0);

    await expect.poll(() => leader(2), { timeout: 20_000 }).toBeGreaterThan(0);
    const last = (await leader(2)) ?? 0;
    expect(await phaseAt(last)).toBe('PAUSED');
    for (const nodeId of [1, 2]) await manage(nodeId).post('/actuator/partitions/resumeProcessing');
    expect(await phaseAt(last)).toBe('PROCESSING');
  });
});
