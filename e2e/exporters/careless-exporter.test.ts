// In a cluster exporters run on the broker's own thread, and each leader has the same ones.
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const EXPORTER = fileURLToPath(new URL('careless-exporter.mjs', import.meta.url));
const POLLING = { timeout: 30_000 };

describe.skipIf(NATS_SERVER === undefined)('three brokers with a careless exporter', () => {
  let cluster: RunningCluster;
  let calls: GatewayCalls;

  beforeAll(async () => {
    const env = { ZEEBE_BROKER_EXPORTERS_CARELESS_JARPATH: EXPORTER };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
    calls = new GatewayCalls(cluster.broker(0).address);
  });
  afterAll(async () => {
    calls?.close();
    await cluster?.destroy();
  });

  test('given arguments that it refuses, then a broker does not start, although it would not lead', async () => {
    await cluster.stopBroker(2);

    const starting = cluster.startBesides('misconfigured', 2, {
      ZEEBE_BROKER_EXPORTERS_CARELESS_ARGS_WRONG: '1',
    });

    await expect(starting).rejects.toThrow(
      'Cannot load exporter [careless]: failed validation: it takes no arguments',
    );
    await cluster.startBroker(2);
  });

  test('given an error that it does not catch, then the exporter stops and the leader goes on, until it has an error of its own', async () => {
    await expect.poll(async () => (await topologyOf(calls)).leaders.size, POLLING).toBe(1);
    const leader = cluster.broker(leaderOf(await topologyOf(calls), 1));
    const resources = [{ name: 'charge.bpmn', content: Buffer.from(chargeProcess('order')) }];

    await calls.call('DeployResource', { resources });

    await expect.poll(() => leader.output(), POLLING).toContain('The exporter has stopped');
    const request = { bpmnProcessId: 'order', version: -1, variables: '{}' };
    expect(await calls.call('CreateProcessInstance', request)).toMatchObject({ bpmnProcessId: 'order' });
    expect(leader.process.exitCode).toBeNull();

    expect(await leader.stop('SIGUSR2')).toBeGreaterThan(0);
    expect(leader.output()).toContain('a mistake of the broker');
  });
});
