// Brokers with a thread for each of their partitions: when one of these stops, another broker leads its partition.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const EXPORTER = fileURLToPath(new URL('stopping-exporter.mjs', import.meta.url));

describe.skipIf(NATS_SERVER === undefined)('three brokers with two partitions on two threads', () => {
  let cluster: RunningCluster;
  let calls: GatewayCalls;

  beforeAll(async () => {
    cluster = await RunningCluster.start({
      size: 3,
      partitionsCount: 2,
      env: { GREVY_BROKER_PARTITIONTHREADS: '2', MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' },
      envOf: (nodeId, directory) => ({
        ZEEBE_BROKER_EXPORTERS_STOPPING_JARPATH: EXPORTER,
        ZEEBE_BROKER_EXPORTERS_STOPPING_ARGS_FILE: join(directory, `order-${nodeId}`),
      }),
    });
    calls = new GatewayCalls(cluster.broker(0).address);
  });
  afterAll(async () => {
    calls.close();
    await cluster.destroy();
  });

  /** Partition 1 writes it first, and then the other one. */
  const deploy = (id: string) => {
    const content = Buffer.from(JSON.stringify({ id, components: [] }));
    return calls.call('DeployResource', { resources: [{ name: `${id}.form`, content }] });
  };
  const partitionsAt = async (nodeId: number) =>
    (await new ManagementCalls(cluster.broker(nodeId).managementAddress).get('/actuator/partitions')).body;

  /** @returns the broker that has led partition 1, once another one does */
  async function stopLeader(how: 'hang' | 'end'): Promise<number> {
    await expect.poll(async () => (await topologyOf(calls)).leaders.size).toBe(2);
    const leader = leaderOf(await topologyOf(calls), 1);
    await writeFile(join(cluster.directory, `order-${leader}`), `${how} 1`);
    // The thread may stop before it has answered.
    await deploy(how).catch(() => undefined);
    await expect.poll(async () => (await topologyOf(calls)).leaders.get(1) ?? leader).not.toBe(leader);
    await expect(deploy(`after-${how}`)).resolves.toHaveProperty('key');
    return leader;
  }

  test('given a thread that hangs, then another broker leads, and the thread follows when it goes on', async () => {
    const former = await stopLeader('hang');
    const management = new ManagementCalls(cluster.broker(former).managementAddress);
    const ofPartition = { partition: '1' };
    await expect
      .poll(() => management.metric('grevy_partition_thread_hung', ofPartition), { timeout: 40_000 })
      .toBe(1);
    expect(await management.metric('grevy_replica_up', { ...ofPartition, broker: String(former) })).toBe(0);
    expect((await management.get('/actuator/health')).text).toMatch(/"hungPartitions":\[1\b/);
    await expect
      .poll(() => cluster.broker(former).output())
      .toContain('The thread of partition 1 has not responded');

    await rm(join(cluster.directory, `order-${former}`));

    await expect.poll(() => cluster.broker(former).output()).toContain('Partition 1: follower');
    await expect.poll(() => partitionsAt(former)).toMatchObject({ 1: { role: 'FOLLOWER' } });
    await expect.poll(() => management.metric('grevy_partition_thread_hung', ofPartition)).toBe(0);
  });

  test('given a thread that ends, then another broker leads, and the other thread goes on', async () => {
    const former = await stopLeader('end');

    expect(await partitionsAt(former)).toMatchObject({
      1: { role: 'INACTIVE' },
      2: { role: expect.stringMatching(/LEADER|FOLLOWER/) },
    });
    expect(await cluster.stopBroker(former)).toBe(0);
  });
});
