// Where the bus of broker 0 sends commands and job streams while brokers come and go.
import { BusClient } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { ClusterBus } from '../../src/bus/cluster-bus.js';
import { ClusterView } from '../../src/bus/cluster-view.js';
import { MemberChannels } from '../../src/bus/member-channels.js';
import { natsChannel } from '../../src/cluster-channel.js';
import { CHANNEL_SILENCE_MS, GONE_AFTER_MS, RECONNECT_MS } from '../../src/limits.js';
import { encodeHeartbeat } from '../../src/roles/node-heartbeat.js';
import { reportNoResponders } from '../mock-brokers.js';
import { MockNats } from '../mock-nats.js';

afterEach(() => void vi.restoreAllMocks());

function twoProcesses() {
  const [nats, runtime, accepted, onWork] = [new MockNats(), new VirtualRuntime(), new Set(), vi.fn()];
  const channel = natsChannel(nats, '');
  const [channels, other] = ['m0', 'm1'].map(
    (member) => new MemberChannels({ member, channel, runtime, onWork }),
  );
  other.accept((each) => {
    accepted.add(each);
    each.onClosed(() => accepted.delete(each));
  });
  return { nats, runtime, channel, channels, other, accepted, onWork };
}

/** Broker 0 leads partition 1, broker 1 leads partition 2, and partition 3 has no leader. */
function twoBrokers(epoch = 4) {
  const processes = twoProcesses();
  const { channel, runtime } = processes;
  const bus = new ClusterBus({ ...processes, view: new ClusterView(channel, runtime), nodeId: 0 });
  const shape = { clusterSize: 2, partitionsCount: 3, replicationFactor: 1 };
  const hear = (nodeId: number, member = `m${nodeId}`) =>
    channel.publish(
      'beat',
      encodeHeartbeat({
        nodeId,
        member,
        version: '',
        host: '',
        port: 1,
        shape,
        featureLevel: Number.MAX_SAFE_INTEGER,
        partitions: [{ partitionId: nodeId + 1, role: 'leader', epoch, entry: 1 }],
      }),
    );
  for (const nodeId of [0, 1]) hear(nodeId);
  const openJobStream = () => ({ close: vi.fn() });
  const own = {
    submit: vi.fn(() => 7),
    forget: vi.fn(),
    onJobsAvailable: vi.fn(),
    openJobStream: vi.fn(openJobStream),
  };
  const remote = BusClient.prototype;
  for (const method of ['submit', 'post']) vi.spyOn(remote, method).mockReturnValue(8);
  vi.spyOn(remote, 'openJobStream').mockImplementation(openJobStream);
  return { ...processes, bus, hear, own, remote };
}

const requestsOf = ({ mock }) => mock.calls.map(([request]) => request);

it.each([
  [4, 4],
  [0, undefined],
])('sends each command to its leader, and names the epoch %i as %s', (announced, epoch) => {
  const { bus, own, remote, onWork } = twoBrokers(announced);
  const respond = vi.fn();
  bus.submit({ partitionId: 1 }, respond);
  bus.joined(own);
  const [local] = [1, 2, 3].map((partitionId) => bus.submit({ partitionId }, respond));
  bus.forget(local);
  expect([1, 2, 3].map((partitionId) => bus.post({ partitionId }))).toEqual([false, true, true]);
  expect([own.submit, own.forget, remote.submit, remote.post].map(requestsOf)).toEqual([
    [{ partitionId: 1, epoch }],
    [7],
    [{ partitionId: 2, epoch }],
    [{ partitionId: 2, epoch }],
  ]);
  expect(requestsOf(respond)).toEqual(
    [1, 3].map((id) => ({
      kind: 'failed',
      code: 'PARTITION_LEADER_MISMATCH',
      message: `Partition ${id} has no leader.`,
    })),
  );
  expect(onWork).toHaveBeenCalledOnce();
});

it('keeps each job stream open at every broker, also after a restart, until it is closed', () => {
  const { bus, own, remote, hear } = twoBrokers();
  const early = bus.openJobStream({ jobType: 'early' });
  bus.joined(own);
  const late = bus.openJobStream({ jobType: 'late' });
  early.close();
  hear(1, 'restarted');
  late.close();
  const closings = ({ openJobStream: { mock } }) =>
    mock.calls.map(([spec], at) => `${spec.jobType} ${mock.results[at].value.close.mock.calls.length}`);
  expect(closings(own)).toEqual(['early 1', 'late 1']);
  expect(closings(remote)).toEqual(['early 1', 'late 0', 'late 1']);
});

it('passes on that jobs are available until the listener is removed', () => {
  const [{ bus, own }, listener] = [twoBrokers(), vi.fn()];
  const remove = bus.onJobsAvailable(listener);
  bus.joined(own);
  const [notify] = requestsOf(own.onJobsAvailable);
  notify('pay', 1);
  remove();
  notify('ship', 1);
  expect(listener.mock.calls).toEqual([['pay', 1]]);
});

it.each([
  ['the channel breaks', 1, ({ accepted }) => [...accepted][0].close()],
  ['the broker falls silent', 0, ({ runtime }) => runtime.advance(GONE_AFTER_MS)],
  ['the bus closes', 0, ({ bus, hear }) => [bus.close(), hear(0, 'restarted')]],
])('after %s, the bus opens %i new channels', (_, count, happen) => {
  const cluster = twoBrokers();
  happen(cluster);
  expect(cluster.accepted.size).toBe(0);
  cluster.runtime.advance(RECONNECT_MS);
  expect(cluster.accepted.size).toBe(count);
});

describe('a channel between two processes', () => {
  it('delivers nothing behind a lost frame, and tells the sender how many have arrived', () => {
    const { nats, channels, accepted, onWork } = twoProcesses();
    const [opened, onBytes, onClosed] = [channels.open('m1'), vi.fn(), vi.fn()];
    [...accepted][0].onBytes(onBytes);
    opened.onClosed(onClosed);
    for (const text of 'abcde') {
      if (text === 'c') vi.spyOn(nats, 'publish').mockImplementationOnce(() => {});
      opened.send(Buffer.from(text));
    }
    expect([requestsOf(onBytes).join(), requestsOf(onClosed)]).toEqual(['a,b', [2]]);
    expect(onWork).toHaveBeenCalledTimes(3);
  });

  it('ends once when the other process has exited, and sends nothing afterwards', () => {
    const { nats, channels, runtime } = twoProcesses();
    const [opened, onClosed] = [channels.open('exited'), vi.fn()];
    opened.onClosed(onClosed);
    opened.send(Buffer.from('may have arrived'));
    reportNoResponders(nats);
    const publish = vi.spyOn(nats, 'publish');
    for (const text of 'ab') opened.send(Buffer.from(text));
    opened.receive(Buffer.alloc(0));
    opened.close();
    runtime.advance(1000);
    expect([requestsOf(onClosed), requestsOf(publish)]).toEqual([[1], ['call.exited.m0.1']]);
  });

  it('outlasts idleness, but not an outage, which the caller learns afterwards', () => {
    const { nats, channels, other, accepted, runtime } = twoProcesses();
    const onClosed = vi.fn();
    channels.open('m1').onClosed(onClosed);
    const after = (ms: number) => {
      runtime.advance(ms);
      return [other.links.join(), accepted.size, requestsOf(onClosed)];
    };
    expect(after(2 * CHANNEL_SILENCE_MS)).toEqual(['m1,m0', 1, []]);
    const outage = vi.spyOn(nats, 'publish').mockImplementation(() => {});
    expect(after(GONE_AFTER_MS)).toEqual(['m1', 1, []]);
    expect(after(CHANNEL_SILENCE_MS)).toEqual(['m1', 0, []]);
    outage.mockRestore();
    expect(after(1000)).toEqual(['m1', 0, [undefined]]);
  });

  it.each([
    ['channels', 'm0'],
    ['other', 'm1'],
  ])('ends when either process closes (%#)', (side, member) => {
    const processes = twoProcesses();
    processes.channels.open('m1');
    processes[side].close();
    expect([
      ...processes.accepted,
      ...[...processes.nats.subscriptions].filter(({ filter }) => filter.includes(member)),
    ]).toEqual([]);
  });
});
