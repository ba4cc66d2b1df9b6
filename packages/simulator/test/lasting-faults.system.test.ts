/** Leadership and readiness under faults that last (ADR 35). All times are virtual. */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { expect, test, vi } from 'vitest';
import { endureFault, LASTING_FAULTS } from '../src/lasting-faults.js';
import { SimulatedBrokers } from '../src/simulated-brokers.js';
import { SimulatedNetwork } from '../src/simulated-channel.js';
import { SimulatedClients } from '../src/simulated-clients.js';

async function givenCluster(gateways = ['gateway']) {
  const runtime = new VirtualRuntime({ seed: 1, startMs: 1_700_000_000_000 });
  const network = new SimulatedNetwork(runtime);
  const errors: unknown[] = [];
  const brokers = new SimulatedBrokers({ brokers: 3, partitions: 2 }, runtime, network, (error) =>
    errors.push(error),
  );
  const clients = gateways.map((name) => new SimulatedClients(name, runtime, network));
  const run = (work: Promise<void>) => drive(runtime, work, 200_000);
  const pass = (durationMs: number) => run(new Promise((resolve) => runtime.after(durationMs, resolve)));
  const leaders = () => [0, 1, 2].filter((id) => brokers.isUp(id) && brokers.leads(id, 1));
  await pass(10_000);
  return { runtime, network, brokers, clients, errors, run, pass, leaders };
}

test.each(LASTING_FAULTS)(
  'given the fault "%s", then the cluster adapts, and is healthy after the repair',
  async (fault) => {
    const cluster = await givenCluster();

    await cluster.run(endureFault(cluster, fault, 0));
    await cluster.pass(10_000);

    expect(cluster.errors).toEqual([]);
    expect([0, 1, 2].map((id) => cluster.brokers.broker(id)?.isHealthy)).toEqual([true, true, true]);
  },
);

test('the oracle notices a broker that is ready without serving', async () => {
  const cluster = await givenCluster();
  vi.spyOn(cluster.brokers.broker(0), 'isReady', 'get').mockReturnValue(true);

  await expect(cluster.run(endureFault(cluster, 'isolated broker', 0))).rejects.toThrow(
    'Broker 0 has been ready for 30 s',
  );
});

test('given an idle leader without a majority, then it steps down and is not ready', async () => {
  const { brokers, pass, leaders } = await givenCluster([]);

  brokers.streams[0].elect(100_000);
  await pass(20_000);

  expect(leaders()).toEqual([]);
  expect(brokers.broker(0)?.isReady).toBe(false);
  await pass(20_000);
  const replicas = brokers
    .broker(1)
    ?.bus.topology()
    ?.brokers.map(({ partitions }) => partitions[0].health);
  expect(replicas).toEqual(['UNHEALTHY', 'UNHEALTHY', 'UNHEALTHY']);
});

test('given a stalled leader with an unconfirmed append, then it stays unhealthy while it steps down', async () => {
  const { brokers, pass, leaders } = await givenCluster([]);
  const [leaderId] = leaders();
  const { bus } = brokers.broker(leaderId);
  const healthOfLeader = () =>
    bus
      .topology()
      .brokers.flatMap(({ partitions }) => partitions)
      .filter(({ partitionId, leader }) => partitionId === 1 && leader)
      .map(({ health }) => health);
  brokers.streams[0].elect(100_000);
  const value = VALUE_TYPES.SIGNAL.value.create({ signalName: 'any' });
  const signal = { valueType: 'SIGNAL', intent: 'BROADCAST', key: NO_KEY, value };
  void bus.send({ ...signal, partitionId: 1, authorizedTenants: ['<default>'] }, 60_000);
  await pass(8_000);

  const seen = new Set<string>();
  for (let step = 0; step < 60; step++) {
    seen.add(healthOfLeader().join() || 'no leader');
    await pass(250);
  }

  expect([...seen]).toEqual(['UNHEALTHY', 'no leader']);
});

test('given one lost partition, then a standalone gateway stays ready for the other, and names the lost one', async () => {
  const { brokers, clients, pass } = await givenCluster();

  brokers.streams[0].elect(100_000);
  await pass(40_000);

  const { isReady, stalls } = clients[0].gateway.progress;
  expect(isReady).toBe(true);
  expect(stalls).toEqual([expect.stringContaining('Partition 1 waits for its log')]);
});

test('given that all disks are slow, when the leader is killed, then a successor finishes its failover', async () => {
  const { brokers, pass, leaders } = await givenCluster([]);
  for (const nodeId of [0, 1, 2]) brokers.syncMs.set(nodeId, 2000);
  await pass(10_000);

  brokers.processes[0].kill();
  await pass(30_000);

  expect(leaders()).toHaveLength(1);
  expect(brokers.broker(leaders()[0])?.partitions[0].epoch).toBeLessThanOrEqual(3);
});

/** Both other brokers lose a leadership twice while they run, and then the leader is isolated (seed 93048 of `--cluster`). */
async function givenTwiceDeposedFollowers() {
  const cluster = await givenCluster();
  const { brokers, pass } = cluster;
  for (const nodeId of [0, 1, 0, 1, 2]) {
    const others = brokers.processes.filter((_, each) => each !== nodeId);
    for (const other of others) other.hang();
    while (!brokers.leadsAll(nodeId)) await pass(500);
    for (const other of others) other.wakeUp();
    await pass(1000);
  }
  const leader = brokers.processes[2];
  for (const other of brokers.processes.slice(0, 2)) {
    cluster.network.cut(leader, other);
    cluster.network.cut(other, leader);
  }
  for (const stream of brokers.streams) stream.unreachableFrom.add(leader);
  return { ...cluster, hasNewLeader: () => cluster.leaders().some((nodeId) => nodeId !== 2) };
}

test('given followers that were deposed twice, then they replace an isolated leader after 16 election timeouts', async () => {
  const { pass, hasNewLeader } = await givenTwiceDeposedFollowers();

  await pass(42_000);

  expect(hasNewLeader()).toBe(true);
});

test('given followers that were deposed twice, then they replace an isolated leader within 30 s', async () => {
  const { pass, hasNewLeader } = await givenTwiceDeposedFollowers();

  await pass(30_000);

  expect(hasNewLeader()).toBe(true);
});
