// Three brokers, of which one is lost: process instances go on.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const INSTANCES = 6;

describe.skipIf(NATS_SERVER === undefined)('three brokers', () => {
  let cluster: RunningCluster;
  const clients: GatewayCalls[] = [];

  beforeEach(async () => {
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 3, contactPoints: 'first' });
  }, 120_000);
  afterEach(async () => {
    for (const client of clients.splice(0)) client.close();
    await cluster.destroy();
  }, 60_000);

  function clientOf(nodeId: number): GatewayCalls {
    const client = new GatewayCalls(cluster.broker(nodeId).address);
    clients.push(client);
    return client;
  }

  test.each([
    ['its process', false],
    ['its machine', true],
  ])(
    'given instances that wait for a job, when the leader of partitions loses %s, then all of them end elsewhere',
    async (_, withServer) => {
      const first = clientOf(0);
      await expect.poll(async () => (await topologyOf(first)).leaders.size).toBe(3);
      const content = Buffer.from(chargeProcess('orders'));
      await first.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
      const keys = new Set<unknown>();
      for (let count = 0; count < INSTANCES; count += 1) {
        const created = await first.callOnceDeployed('CreateProcessInstance', {
          bpmnProcessId: 'orders',
          version: -1,
          variables: '{}',
        });
        keys.add(created['processInstanceKey']);
      }
      const lost = leaderOf(await topologyOf(first), 1);

      await cluster.kill(lost, { withServer });

      const client = clientOf((lost + 1) % 3);
      const ended = new Set<unknown>();
      while (ended.size < INSTANCES) {
        const answers = await client.collect('ActivateJobs', {
          type: 'orders',
          worker: 'after',
          timeout: 60_000,
          maxJobsToActivate: INSTANCES,
          requestTimeout: 20_000,
        });
        const jobs = answers.flatMap(
          (answer) => answer['jobs'] as { key: string; processInstanceKey: string }[],
        );
        for (const { key, processInstanceKey } of jobs) {
          await client.call('CompleteJob', { jobKey: key, variables: '{}' });
          ended.add(processInstanceKey);
        }
      }
      expect(ended).toEqual(keys);
      expect(leaderOf(await topologyOf(client), 1)).not.toBe(lost);
    },
    120_000,
  );
});
