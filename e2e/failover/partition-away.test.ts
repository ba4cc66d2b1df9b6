// A partition without copies is away with its broker: the others go on, and it gets what it has missed when it is back.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';

const PARTITIONS = 3;
const AWAY = 2;

describe.skipIf(NATS_SERVER === undefined)('three brokers with a partition each', () => {
  let cluster: RunningCluster;
  let calls: GatewayCalls;

  beforeAll(async () => {
    const env = { ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '1' };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: PARTITIONS, env });
    calls = new GatewayCalls(cluster.broker(0).address);
  });
  afterAll(async () => {
    calls?.close();
    await cluster?.destroy();
  });

  /** Partitions on which so many new instances are. */
  async function create(bpmnProcessId: string, count: number): Promise<ReadonlySet<number>> {
    const partitions = new Set<number>();
    for (let created = 0; created < count; created += 1) {
      const request = { bpmnProcessId, version: -1, variables: '{}' };
      const instance = await calls.callOnceDeployed('CreateProcessInstance', request);
      partitions.add(Number(BigInt(String(instance['processInstanceKey'])) >> 51n));
    }
    return partitions;
  }

  test('given a partition that is away, then creations and jobs go to the others, and it learns later what was deployed', async () => {
    await expect
      .poll(async () => (await topologyOf(calls)).leaders.size, { timeout: 20_000 })
      .toBe(PARTITIONS);
    const deploy = (name: string, content: string) =>
      calls.call('DeployResource', { resources: [{ name, content: Buffer.from(content) }] });
    await deploy('before.bpmn', chargeProcess('before'));
    expect(await create('before', PARTITIONS)).toEqual(new Set([1, 2, 3]));
    const lost = leaderOf(await topologyOf(calls), AWAY);
    expect(lost).toBe(1);

    await cluster.kill(lost, { withServer: true });

    // Those that were told of a leader are asked at first.
    expect(await create('before', 6)).toEqual(new Set([1, 3]));
    const answers = await calls.collect('ActivateJobs', {
      type: 'before',
      worker: 'w',
      timeout: 60_000,
      maxJobsToActivate: 100,
      requestTimeout: 10_000,
    });
    expect(answers.flatMap((answer) => answer['jobs'])).toHaveLength(8);
    await deploy('meanwhile.bpmn', chargeProcess('meanwhile'));
    await deploy('discount.dmn', discountDecision('discount'));

    await cluster.startBroker(lost);

    await expect
      .poll(async () => (await topologyOf(calls)).leaders.size, { timeout: 20_000 })
      .toBe(PARTITIONS);
    const known = async () => (await create('meanwhile', PARTITIONS)).has(AWAY);
    await expect.poll(known, { timeout: 40_000, interval: 500 }).toBe(true);
    // Decisions take the partitions in turn.
    const evaluated = async () => {
      const request = { decisionId: 'discount', variables: '{"total":200}' };
      const turns = Array.from({ length: PARTITIONS }, () => calls.call('EvaluateDecision', request));
      return (await Promise.all(turns)).map(({ decisionOutput }) => decisionOutput);
    };
    await expect.poll(() => evaluated().catch(String), { timeout: 40_000 }).toEqual(['15', '15', '15']);
  });
});
