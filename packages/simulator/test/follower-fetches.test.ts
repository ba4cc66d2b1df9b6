/** Followers fetch the log in batches, and nobody has to wait for that. All times are virtual. */
import { drive, VirtualRuntime } from '@grevy/runtime';
import { publishOn } from '@grevy/test-support/broker/running-broker';
import { expect, test } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { SimulatedBrokers } from '../src/simulated-brokers.js';
import { SimulatedNetwork } from '../src/simulated-channel.js';
import { List } from './list-state.js';
import { Replicas } from './replicas.js';

const TEXTS = ['one', 'two', 'three'];

/** A leader has just committed the texts, which its followers have not fetched yet. */
async function afterCommits(seed = 5) {
  const replicas = new Replicas(
    () => new List(),
    (list) => Promise.resolve(list),
    undefined,
    { seed },
  );
  const leader = await replicas.leader();
  await replicas.pass(2_500);
  for (const text of TEXTS) await replicas.drive(leader.state.add(text));
  await replicas.pass(2);
  return { replicas, leader, follower: replicas.all[1] };
}

test.each([
  ['a second has passed', ({ replicas }) => replicas.pass(1_300)],
  ['it is queried', ({ replicas, follower }) => replicas.drive(follower.partition.catchUp())],
  ['it stops', ({ replicas, follower }) => replicas.drive(follower.partition.close())],
])('a follower fetches new entries when %s', async (_, release) => {
  const cluster = await afterCommits();
  expect(cluster.follower.state.texts).toEqual([]);

  await release(cluster);

  expect(cluster.follower.state.texts).toEqual(TEXTS);
});

tableTest([
  ['stops', ({ partition }) => void partition.close()],
  ['steps down', ({ partition }) => partition.stepDown('a test')],
  ['is killed', ({ process }) => process.kill()],
  ['hangs', ({ process }) => process.hang()],
])('when the leader %s, its successor leads as early as one that has all entries', async (_, end) => {
  async function succession(seed, hasFetched) {
    const { replicas, leader } = await afterCommits(seed);
    const { runtime } = replicas;
    const fetches = replicas.all.map(({ partition }) => hasFetched && partition.catchUp());
    await replicas.drive(Promise.all([...fetches, new Promise((resolve) => runtime.after(5, resolve))]));
    const endedMs = runtime.monotonicMs();
    let leaderlessMs = Infinity;
    for (const { state } of replicas.all) {
      const lead = state.lead.bind(state);
      state.lead = (...args) => {
        leaderlessMs = runtime.monotonicMs() - endedMs;
        return lead(...args);
      };
    }
    end(leader);
    expect((await replicas.leader(leader)).state.texts).toEqual(TEXTS);
    return leaderlessMs;
  }

  for (const seed of [1, 2, 3]) {
    // Each message takes up to a millisecond at random, and a succession has about twenty.
    expect(await succession(seed, false)).toBeLessThan((await succession(seed, true)) + 10);
  }
});

test('a follower replays the initial entry of a new leader as soon as it hears from that leader', async () => {
  const { replicas, leader } = await afterCommits();

  await replicas.drive(leader.partition.close());
  await replicas.leader(leader);
  await replicas.pass(10);

  expect(replicas.all.map(({ partition }) => partition.epoch)).toEqual([1, 2, 2]);
});

async function brokersAfterCommits() {
  const runtime = new VirtualRuntime({ startMs: 1_700_000_000_000 });
  const pass = (durationMs) => drive(runtime, new Promise((resolve) => runtime.after(durationMs, resolve)));
  const brokers = new SimulatedBrokers(
    { brokers: 3, partitions: 1 },
    runtime,
    new SimulatedNetwork(runtime),
    expect.unreachable,
  );
  while (!brokers.leads(0, 1) || brokers.broker(1) === undefined) await pass(100);
  await pass(10_000 - (runtime.now() % 1_000) + 50);
  const [leader, follower] = [0, 1].map((nodeId) => brokers.broker(nodeId).partitions[0]);
  const publish = (count) =>
    drive(runtime, Promise.all(Array.from({ length: count }, () => publishOn(brokers.broker(0), 1))));
  await publish(3);
  const lag = () => leader.status.confirmedPosition - follower.status.confirmedPosition;
  expect(lag()).toBeGreaterThan(0);
  const query = () => drive(runtime, follower.operate({ kind: 'update-replica-exporters' }));
  return { stream: brokers.streams[0], pass, publish, lag, query };
}

test('the history of a queried follower gets all acknowledged records', async () => {
  const { lag, query } = await brokersAfterCommits();

  await query();

  expect(lag()).toBe(0);
});

test('a follower that cannot fetch what its leader has reported serves no query', async () => {
  const { stream, pass, query } = await brokersAfterCommits();
  stream.faults = { ...stream.faults, lostReads: 1 };
  stream.elect(60_000);
  await pass(1_500);

  await expect(query()).rejects.toThrow('cannot fetch the log');
});

test('a follower that has fetched from a lagging replica serves no query', async () => {
  const { stream, pass, query } = await brokersAfterCommits();
  const entriesFrom = stream.entriesFrom.bind(stream);
  stream.entriesFrom = (from, maxBytes) => entriesFrom(from, maxBytes, 1);
  await pass(1_500);

  await expect(query()).rejects.toThrow('cannot fetch the log');
});

test('a follower of a busy partition fetches at the next heartbeat', async () => {
  const { pass, publish, lag } = await brokersAfterCommits();
  await pass(2_000);
  while (lag() < 2_000) await publish(100);

  await pass(300);

  expect(lag()).toBe(0);
});
