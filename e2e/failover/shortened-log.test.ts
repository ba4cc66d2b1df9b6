// Three brokers compact the shared log. One that has lost its data comes back from a snapshot, and can lead.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';

const ENDED = 20;
const WAITING = 4;

describe.skipIf(NATS_SERVER === undefined)('three brokers with a log that was shortened', () => {
  let cluster: RunningCluster;
  const clients: GatewayCalls[] = [];

  beforeEach(async () => {
    const env = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
  });
  afterEach(async () => {
    for (const client of clients.splice(0)) client.close();
    await cluster.destroy();
  });

  function clientOf(nodeId: number): GatewayCalls {
    const client = new GatewayCalls(cluster.broker(nodeId).address);
    clients.push(client);
    return client;
  }

  async function leader(nodeId: number): Promise<number | undefined> {
    const topology = await topologyOf(clientOf(nodeId));
    return topology.leaders.size === 0 ? undefined : leaderOf(topology, 1);
  }

  async function create(client: GatewayCalls, count: number): Promise<readonly unknown[]> {
    const keys: unknown[] = [];
    while (keys.length < count) {
      const request = { bpmnProcessId: 'orders', version: -1, variables: '{}' };
      keys.push((await client.callOnceDeployed('CreateProcessInstance', request))['processInstanceKey']);
    }
    return keys;
  }

  async function complete(client: GatewayCalls, count: number): Promise<ReadonlySet<unknown>> {
    const done = new Set<unknown>();
    while (done.size < count) {
      const answers = await client.collect('ActivateJobs', {
        type: 'orders',
        worker: 'w',
        timeout: 60_000,
        maxJobsToActivate: count - done.size,
        requestTimeout: 20_000,
      });
      const jobs = answers.flatMap(
        (answer) => answer['jobs'] as { key: string; processInstanceKey: string }[],
      );
      for (const { key, processInstanceKey } of jobs) {
        await client.call('CompleteJob', { jobKey: key, variables: '{}' });
        done.add(processInstanceKey);
      }
    }
    return done;
  }

  test('when one of them loses its data and then leads, then instances from before go on to their end', async () => {
    // given instances that have ended, and some that wait
    await expect.poll(() => leader(0)).toBeDefined();
    const first = clientOf(0);
    const content = Buffer.from(chargeProcess('orders'));
    await first.call('DeployResource', { resources: [{ name: 'orders.bpmn', content }] });
    await create(first, ENDED);
    const endedBefore = await complete(first, ENDED);
    const waiting = await create(first, WAITING);

    // when the log no longer has its beginning
    await shortenLog(cluster, 1);

    // and the follower that is to lead next comes back without its data, and others are lost until it leads
    const wiped = (await leader(0)) === 0 ? 1 : 0;
    await cluster.kill(wiped, { withServer: true });
    await cluster.wipe(wiped);
    await cluster.startBroker(wiped);
    for (let led = await leader(wiped); led !== wiped; led = await leader(wiped)) {
      if (led === undefined) continue;
      await cluster.kill(led, { withServer: true });
      await expect.poll(() => leader(wiped), { timeout: 40_000 }).not.toSatisfy(isNobodyOr(led));
      await cluster.startBroker(led);
    }

    // then the instances that waited go on there, and its history has all
    const calls = clientOf(wiped);
    expect(await complete(calls, WAITING)).toEqual(new Set(waiting));
    const ended = async () => {
      const body = { filter: { state: 'COMPLETED' } };
      const answer = await send(cluster.broker(wiped), 'POST', '/process-instances/search', { body });
      return (answer.body as { items: { processInstanceKey: string }[] }).items.map(
        ({ processInstanceKey }) => processInstanceKey,
      );
    };
    await expect.poll(ended).toEqual(expect.arrayContaining([...endedBefore, ...waiting]));
  });
});

function isNobodyOr(lost: number): (leader: unknown) => boolean {
  return (leader) => leader === undefined || leader === lost;
}
