// The stream of a log: an append counts as stored or rejected only if NATS has said so.
import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { JetStreamEntries } from '../src/jetstream/jetstream-entries.js';
import { logSize } from '../src/jetstream/log-size.js';
import { missingReplicas } from '../src/jetstream/missing-replicas.js';
import { claimStream, probeStream } from '../src/jetstream/stream-leader.js';
import { STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_PERIOD_MS } from '../src/limits.js';
import { LeaderLogMonitor } from '../src/replicas/leader-log-monitor.js';
import { MockNats, NO_STREAM, pass, refusal, useFakeClock } from './mock-nats.js';

const { runtime } = useFakeClock();
const [A, B] = [Buffer.from('a'), Buffer.from('b')];

function open(intercept?) {
  const nats = Object.assign(new MockNats(intercept), { status: () => [] });
  const deliver = nats.publish.bind(nats);
  nats.publish = (subject, data, options) =>
    nats.request(subject, data, options).then((response) => deliver(options.reply, response.data));
  const onLimit = vi.fn();
  return {
    nats,
    deliver,
    onLimit,
    entries: new JetStreamEntries({
      connection: nats,
      stream: 'S',
      subject: 'log',
      onLimit,
    }),
  };
}

it('appends only behind the expected entry, and keeps the entry at which a purge ends', async () => {
  const { entries, nats } = open();
  expect(await entries.firstEntry(1)).toBeUndefined();
  expect(await entries.publish(A, 0, 100)).toEqual({ kind: 'stored', entry: 1 });
  expect(await entries.publish(B, 0, 100)).toEqual({ kind: 'mismatch', last: 1 });
  expect(await entries.publish(B, 1, 100)).toEqual({ kind: 'stored', entry: 2 });
  expect(await Readable.from(entries.read(2, 100)).toArray()).toEqual([{ entry: 2, bytes: B }]);
  expect(await entries.firstEntry(2)).toEqual({ entry: 2, bytes: B });
  await entries.purgeBefore(2);
  expect(await Promise.all([entries.entryAt(1), entries.entryAt(2), entries.firstEntry(1)])).toEqual([
    undefined,
    B,
    { entry: 2, bytes: B },
  ]);
  nats.intercept = () => NO_STREAM;
  await expect(entries.entryAt(2)).rejects.toThrow('10059');
  nats.intercept = () => ({});
  await expect(entries.entryAt(2)).rejects.toThrow('did not respond with a message');
  await expect(logSize(nats, 'S')).rejects.toThrow('did not report');
  expect(vi.getTimerCount()).toBe(0);
});

it.each([
  [refusal(400, 10164), 'error 10164', 0],
  [refusal(400, 10071, 'wrong last sequence'), 'wrong last sequence', 0],
  [refusal(503, 10023), 'max_file_store', 1],
  [[], 'did not respond with an object', 0],
])('the outcome of an append with the response %j is unknown', async (response, why, warnings) => {
  const { entries, onLimit } = open(() => response);
  expect(await entries.publish(A, 0, 100)).toEqual({ kind: 'unknown', why: expect.stringContaining(why) });
  expect(onLimit).toHaveBeenCalledTimes(warnings);
});

it('does not wait for the response of a former leader of the stream', async () => {
  const { entries, deliver } = open();
  const outcome = entries.publish(A, 0, 100);
  deliver('$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.S', '');
  expect(await outcome).toEqual({ kind: 'unknown', why: 'the stream has a new leader' });
});

it('does not wait for the timeout of a read that it has sent before an election', async () => {
  const { entries, nats, deliver } = open();
  nats.request = () => new Promise(() => {});
  const read = entries.firstEntry(1);
  deliver('$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.S', '');
  await expect(read).rejects.toThrow('the stream has a new leader');
});

it.each([
  ['broker-0', true, 1],
  ['broker-0', false, 0],
  ['broker-1', true, 0],
])(
  'with the follower %s (current: %s), broker 0 asks %i times to lead the stream',
  async (name, current, count) => {
    const { entries, nats } = open(() => ({
      cluster: { replicas: [{ name, current }, { name: 'broker-2' }] },
    }));
    const elections = { async *[Symbol.asyncIterator]() {}, unsubscribe: vi.fn() };
    nats.subscribe = () => elections;
    await entries.leadHere();
    expect(nats.bodiesOf('STEPDOWN.S')).toEqual(Array(count).fill({ placement: { preferred: 'broker-0' } }));
    expect(elections.unsubscribe).toHaveBeenCalledTimes(count);
  },
);

it('probes and claims a stream without storing anything', async () => {
  const nats = new MockNats();
  claimStream(nats, 'S');
  expect([await probeStream(nats, 'log'), nats.messages]).toEqual([true, []]);
  expect(nats.requests).toEqual([['LEADER.STEPDOWN.S', { placement: { preferred: 'broker-0' } }]]);
  nats.request = () => Promise.reject(new Error('timeout'));
  expect(await probeStream(nats, 'log')).toBe(false);
});

it('reports the size of a log and the replicas that lack entries', async () => {
  const replicas = [
    { name: 'a', current: true },
    { name: 'b', lag: 4 },
    { name: 'c', offline: true },
  ];
  const nats = new MockNats(() => ({
    state: { bytes: 90, first_seq: 2, last_seq: 7 },
    cluster: { replicas },
  }));
  expect(await logSize(nats, 'S')).toEqual({ bytes: 90, firstEntry: 2, lastEntry: 7 });
  expect(await missingReplicas(nats, 'S')).toEqual([
    { server: 'b', lag: 4, isAway: false },
    { server: 'c', lag: 0, isAway: true },
  ]);
  await expect(missingReplicas(new MockNats(() => NO_STREAM), 'S')).rejects.toThrow('does not find');
});

it('a leader moves the stream to its broker as soon as it may, and then periodically until it stops', async () => {
  const stream = {
    probe: async () => true,
    missingReplicas: async () => [],
    leadHere: vi.fn(async () => {}),
  };
  const mayLeadStream = vi.fn(() => true).mockReturnValueOnce(false);
  const monitor = new LeaderLogMonitor({ runtime, stream, mayLeadStream, writer: {} });
  const counts = [];
  for (const ms of [STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_PERIOD_MS]) {
    await pass(ms);
    counts.push(stream.leadHere.mock.calls.length);
  }
  monitor.stop();
  expect([counts, monitor.isStalled, vi.getTimerCount()]).toEqual([[0, 1, 2], false, 0]);
});
