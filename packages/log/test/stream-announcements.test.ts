/** From where the readers of a replicated log get its new entries. */
import { drive, VirtualRuntime } from '@grevy/runtime';
import { SimulatedStream } from '@grevy/test-support/log/simulated-stream';
import { expect, test, vi } from 'vitest';
import { LOG_START } from '../src/chain-position.js';
import { IDLE_READ_MS, MAX_READ_BYTES, REPEATED_FETCH_MS } from '../src/limits.js';
import { StreamLog } from '../src/stream/stream-log.js';
import { StreamTail } from '../src/stream/stream-tail.js';

const LEADER = { nodeId: 1, member: 'first', version: '1.0.0' };
const record = (firstPosition: number, byte: number, length = 1) => ({
  firstPosition,
  recordCount: 1,
  payload: new Uint8Array(length).fill(byte),
});

function follow(log, options?): number[] {
  const followed: number[] = [];
  void (async () => {
    for await (const { payload } of log.follow(LOG_START, new AbortController().signal, options))
      if (payload.length > 0) followed.push(payload[0]);
  })();
  return followed;
}

/** A leader with a reader on the same log, as its exporters are. */
async function readingLeader() {
  const runtime = new VirtualRuntime();
  const stream = new SimulatedStream(runtime);
  const open = () => {
    const connection = stream.connect(runtime);
    return { log: new StreamLog({ partitionId: 1, stream: connection, runtime }), connection };
  };
  const { log, connection } = open();
  const followed = follow(log);
  /** Waits for a step and its messages, and by default not for the reader's next poll. */
  const run = async (step, waitMs = 50) =>
    (await drive(runtime, Promise.all([step, new Promise((resolve) => runtime.after(waitMs, resolve))])))[0];
  const { writer, at } = await run(log.lead(LOG_START, LEADER, 1000));
  await run(undefined, IDLE_READ_MS);
  const depose = async () => (await run(open().log.lead(at, LEADER, 1000))).writer;
  return { stream, writer, run, open, depose, followed, read: vi.spyOn(connection, 'read') };
}

/** A follower with an exporter. It fetches whenever `fetch` is called. */
async function following({ open, run }) {
  const { log, connection } = open();
  const pauses: boolean[] = [];
  let resume;
  const pause = (isAtEnd) => (pauses.push(isAtEnd), new Promise((resolve) => (resume = resolve)));
  const [replayed, exported] = [follow(log, { pause }), follow(log)];
  await run(undefined);
  pauses.length = 0;
  const fetch = (waitMs?) => run(resume(), waitMs);
  return { replayed, exported, pauses, fetch, read: vi.spyOn(connection, 'read') };
}

test('the readers of a leader get its entries without a message from the stream', async () => {
  const { writer, run, followed, read } = await readingLeader();

  await run(Promise.all([writer.append(record(1, 7)), writer.append(record(2, 8))]));

  expect(followed).toEqual([7, 8]);
  expect(read).not.toHaveBeenCalled();
});

test.each([
  ['closed', (writer) => writer.close()],
  ['fenced', (writer) => writer.append(record(1, 7))],
])('once the writer is %s, they get the entries of the next leader, and only those', async (_, end) => {
  const { writer, run, depose, followed } = await readingLeader();
  const next = await depose();

  await run(end(writer));
  await run(next.append(record(1, 9)), 2 * IDLE_READ_MS);

  expect(followed).toEqual([9]);
});

test('no append wakes a follower, and one fetch serves all of its readers', async () => {
  const leader = await readingLeader();
  const { replayed, exported, pauses, fetch, read } = await following(leader);

  await leader.run(Promise.all([leader.writer.append(record(1, 7)), leader.writer.append(record(2, 8))]));
  expect([replayed, exported]).toEqual([[], []]);
  await fetch();

  expect([replayed, exported, pauses]).toEqual([[7, 8], [7, 8], [true]]);
  expect(read).toHaveBeenCalledOnce();
});

test('a fetch continues until the end of the log, however many reads that takes', async () => {
  const leader = await readingLeader();
  const { replayed, pauses, fetch } = await following(leader);
  for (const number of [1, 2, 3, 4, 5])
    await leader.run(leader.writer.append(record(number, number, MAX_READ_BYTES / 2)));

  await fetch();

  expect([replayed, pauses]).toEqual([[1, 2, 3, 4, 5], [true]]);
});

test('a fetch that has reached a lost machine is sent again before it times out', async () => {
  const leader = await readingLeader();
  const { replayed, pauses, fetch } = await following(leader);
  await leader.run(leader.writer.append(record(1, 7)));

  leader.stream.faults = { ...leader.stream.faults, lostReads: 1 };
  leader.stream.elect(60_000);
  await fetch(REPEATED_FETCH_MS / 2);
  leader.stream.faults = { ...leader.stream.faults, lostReads: 0 };
  await leader.run(undefined, REPEATED_FETCH_MS);

  expect([replayed, pauses]).toEqual([[7], [true]]);
});

test("a fetch to which no replica responds gets all entries from the stream's leader", async () => {
  const leader = await readingLeader();
  const { replayed, pauses, fetch } = await following(leader);
  for (const number of [1, 2, 3]) await leader.run(leader.writer.append(record(number, number)));

  leader.stream.faults = { ...leader.stream.faults, lostReads: 1 };
  await fetch(2 * REPEATED_FETCH_MS);

  expect([replayed, pauses]).toEqual([[1, 2, 3], [true]]);
});

test('a fetch to which nobody responds does not count as the end of the log', async () => {
  const leader = await readingLeader();
  const { pauses, fetch } = await following(leader);

  leader.stream.faults = { ...leader.stream.faults, lostReads: 1 };
  leader.stream.elect(60_000);
  await fetch(1_500);

  expect(pauses).toEqual([false]);
});

test.each([-1, 4, 9])('an announcement numbered %d is not taken for entry 5', (entry) => {
  const tail = new StreamTail();
  for (const each of [4, entry]) tail.push({ entry: each, bytes: Uint8Array.of(1) });

  expect(tail.take(5)).toBeUndefined();
});
