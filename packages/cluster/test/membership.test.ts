// What brokers tell each other in their heartbeats, and how often (ADR 35).
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { initialConfiguration, KnownConfiguration } from '@grevy/scaling';
import { expect, it, vi } from 'vitest';
import { natsChannel } from '../src/cluster-channel.js';
import { alertBrokers } from '../src/roles/alerts.js';
import { Membership, rebalance } from '../src/roles/membership.js';
import { decodeHeartbeat, encodeHeartbeat } from '../src/roles/node-heartbeat.js';
import { reportNoResponders, spoiled } from './mock-brokers.js';
import { MockNats } from './mock-nats.js';

const shape = { clusterSize: 2, partitionsCount: 1, replicationFactor: 2 };
const OWN = { nodeId: 0, member: 'own', version: '8.9.0', host: 'h', port: 1, shape };
const LEADER = { partitionId: 1, role: 'leader', epoch: 1, entry: 1, isCaughtUp: true };
const OTHER = { ...OWN, nodeId: 1, member: 'other', partitions: [] };
const FITNESS = { links: ['own'], heardPartitions: [1], syncMs: 2 };

function join(options = {}) {
  const [nats, runtime, sent] = [new MockNats(), new VirtualRuntime(), []];
  const channel = natsChannel(nats, '');
  channel.subscribe(
    'beat',
    ({ bytes }) => decodeHeartbeat(bytes)?.member === 'own' && sent.push(decodeHeartbeat(bytes)),
  );
  const membership = new Membership({
    ...OWN,
    channel,
    runtime,
    hasAlerts: true,
    electionTimeoutMs: 2500,
    ...options,
  });
  const sentWithin = (ms: number, action?: () => void) => {
    sent.length = 0;
    action?.();
    runtime.advance(ms);
    return sent.length;
  };
  const hear = (changes = {}) => channel.publish('beat', encodeHeartbeat({ ...OTHER, ...changes }));
  return { nats, runtime, channel, membership, sent, sentWithin, hear };
}

it.each([
  ['nothing changes', 1, {}, () => LEADER],
  ['there are no alerts', 4, { hasAlerts: undefined }, () => LEADER],
  ['the election timeout is short', 4, { electionTimeoutMs: 2499 }, () => LEADER],
  ['a replica lags', 4, {}, () => ({ ...LEADER, isCaughtUp: false })],
  ['the log grows', 4, {}, (entry) => ({ ...LEADER, entry })],
])('if %s, a broker sends %i heartbeats a second', (_, rate, options, state) => {
  const { membership, runtime, sent, sentWithin } = join(options);
  membership.add(1, () => state(runtime.now()));
  runtime.advance(10_000);
  expect([sentWithin(1000), sent[0].isIdle === true]).toEqual([rate, rate === 1]);
});

it.each([
  ['work', 1, 4, ({ membership }) => membership.markBusy()],
  ['a change', 1, 4, ({ membership }) => membership.announce()],
  ['a new replica', 1, 4, ({ membership }) => membership.add(1, () => LEADER)],
  ['an alert', 1, 4, ({ channel }) => alertBrokers(channel)],
  ['hearing a busy broker', 1, 4, ({ hear }) => hear()],
  ['hearing an idle broker', 0, 1, ({ hear }) => hear({ isIdle: true })],
  ['hearing nonsense', 0, 1, ({ channel }) => channel.publish('beat', '{')],
])(
  'after %s, an idle broker sends %i heartbeats at once and %i in the next second',
  (_, atOnce, rate, happen) => {
    const broker = join();
    broker.runtime.advance(10_000);
    expect([broker.sentWithin(0, () => happen(broker)), broker.sentWithin(1000)]).toEqual([atOnce, rate]);
  },
);

it.each([
  [undefined, 2],
  [() => 1, 1],
])(
  'announces a new configuration at once, with the version that it has applied (%#)',
  (appliedVersion, configurationVersion) => {
    const configuration = new KnownConfiguration(initialConfiguration('c', shape));
    const { sent, membership, runtime } = join({ configuration, appliedVersion });
    const alone = { ...shape, clusterSize: 1, replicationFactor: 1 };
    configuration.update({ ...initialConfiguration('c', alone), version: 2 });
    expect(sent.slice(1)).toEqual([
      {
        ...OWN,
        shape: alone,
        layout: { version: 2, brokerIds: [0], routing: configuration.current.routing },
        configurationVersion,
        featureLevel: membership.clusterFeatureLevel,
        wallMs: runtime.now(),
        partitions: [],
      },
    ]);
  },
);

it('repeats its own last fitness while it is blocked, and learns the feature level of others', () => {
  const { membership, hear, sent } = join({ fitness: vi.fn().mockReturnValueOnce(FITNESS) });
  hear({ fitness: { ...FITNESS, syncMs: 900 }, featureLevel: LATEST_FEATURE_LEVEL });
  membership.repeatHeartbeat();
  expect([sent[1].fitness, membership.clusterFeatureLevel]).toEqual([FITNESS, LATEST_FEATURE_LEVEL]);
  const { featureLevel } = PREVIOUS_RELEASE;
  hear({ nodeId: 2, featureLevel, layout: { version: 2, brokerIds: [0, 1, 2], routing: {} } });
  expect(membership.clusterFeatureLevel).toBe(featureLevel);
});

it('on a thread, reports its replicas to the broker and sends no heartbeats', () => {
  const publish = vi.fn();
  const { membership, sent } = join({ thread: { name: 't1', publish } });
  membership.add(2, () => undefined);
  const remove = membership.add(1, () => LEADER);
  membership.announce();
  expect(membership.leadsAny).toBe(true);
  remove();
  expect(publish.mock.calls).toEqual([
    [[], false],
    [[LEADER], true],
    [[], false],
  ]);
  expect([sent, membership.leadsAny]).toEqual([[], false]);
});

it.each([
  ['onHeartbeat', ({ hear }) => [0, 1].forEach((nodeId) => hear({ nodeId }))],
  ['onRebalance', ({ channel }) => rebalance(channel)],
  ['onEligibilityChange', ({ membership }) => membership.setIneligible(true)],
])('calls a listener of %s until that is removed', (method, happen) => {
  const [broker, listener] = [join(), vi.fn()];
  const remove = broker.membership[method](listener);
  happen(broker);
  remove();
  happen(broker);
  expect(listener).toHaveBeenCalledOnce();
});

it.each([
  ['with an alert', 4000, true, 30],
  ['without an alert', 4000, false, 1530],
  ['right after its start', 0, true, 535],
])(
  'a leader that exits %s (%i ms, %s) is given up after three probes and %i ms',
  (_, upMs, isAlerted, afterMs) => {
    const { nats, channel, membership, runtime, hear } = join({ electionTimeoutMs: 1000 });
    const [endedMs, exit] = [[], channel.subscribe('node.1', () => {})];
    reportNoResponders(nats);
    for (const nodeId of [undefined, 0, 1])
      membership.whenEnded(
        () => nodeId,
        () => endedMs.push(runtime.now()),
      );
    hear();
    for (let ms = 0; ms < upMs; ms += 1000) {
      runtime.advance(1000);
      hear();
    }
    exit();
    if (isAlerted) alertBrokers(channel);
    runtime.advance(2000);
    expect(endedMs[0] - upMs).toBe(afterMs);
  },
);

it('neither sends heartbeats nor responds to probes after it has closed', () => {
  const { membership, sentWithin, nats } = join();
  membership.close();
  expect(sentWithin(1000, () => membership.announce())).toBe(0);
  expect([...nats.subscriptions].map(({ filter }) => filter)).toEqual(['beat']);
});

it('ignores a heartbeat in which a field has another type', () => {
  const layout = { version: 2, brokerIds: [], routing: {} };
  const partition = { partitionId: 1, role: 'failed', epoch: 1, entry: 1 };
  const valid = { ...OTHER, layout, fitness: FITNESS, partitions: [partition] };
  const all = [
    valid,
    ...spoiled(valid),
    ...spoiled(layout).map((each) => ({ ...valid, layout: each })),
    ...spoiled(FITNESS).map((fitness) => ({ ...valid, fitness })),
    ...spoiled(partition).map((each) => ({ ...valid, partitions: [partition, each] })),
  ];
  expect(all.filter((each) => decodeHeartbeat(encodeHeartbeat(each)))).toEqual([valid]);
});
