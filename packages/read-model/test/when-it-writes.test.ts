// How long changes wait to be written. Time passes only when a test lets it.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { PlayedExporter } from '@grevy/exporter-api/testing';
import { startReadModel } from '@grevy/read-model';
import { FULL_ACCESS, NO_KEY } from '@grevy/protocol';
import { SYSTEM_RUNTIME, VirtualRuntime } from '@grevy/runtime';
import { ChangeFeed } from '../src/change-feed/change-feed.js';
import ReadModelExporter from '../src/exporter/read-model-exporter.js';
import { awaitedChannel, writtenChannel } from '../src/exporter/written.js';
import {
  ANNOUNCEMENT_PAUSE_MS,
  FEW_ROWS,
  IDLE_ANNOUNCEMENT_PAUSES,
  MAX_ANNOUNCED_WAIT_MS,
  MAX_ANNOUNCEMENT_PAUSES,
  MAX_UNREAD_RECORDS,
  MAX_WRITE_DELAY_MS,
  MAX_WRITES_FOR_POSITION,
  UNREAD_WRITE_DELAY_MS,
  WRITE_PAUSE_MS,
} from '../src/limits.js';
import { openDatabase } from '../src/storage/open-database.js';
import { Scenario } from '@grevy/test-support/read-model/scenario';

const MODEL = `
process order
  start: startEvent
  charge: serviceTask type=charge
  f1: start -> charge
`;

let directory: string;
let file: string;
let exporter: PlayedExporter;
const scenario = new Scenario();
scenario.deploy(MODEL);

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'read-model-writes-'));
  file = join(directory, 'read-model.db');
  const args = { file, retention: { afterEndMs: Infinity, ofProcess: {} } };
  exporter = await PlayedExporter.start(new ReadModelExporter(), { args });
});
afterEach(async () => {
  await exporter.stop();
  rmSync(directory, { recursive: true });
});

async function createMany(): Promise<number> {
  for (let i = 0; i < FEW_ROWS; i += 1) scenario.create('order');
  await exporter.play(scenario.engine.records);
  return scenario.engine.records.at(-1)?.position ?? 0;
}

async function createOne(): Promise<string> {
  const played = scenario.engine.records.length;
  const key = scenario.create('order');
  await exporter.play(scenario.engine.records.slice(played));
  return key;
}

/** A reader of the file, with the changes that it has heard of. */
async function reader(runtime = SYSTEM_RUNTIME) {
  const { readModel, close } = await startReadModel({ directory, runtime });
  onTestFinished(close);
  const changes = [];
  readModel.onChange((change) => changes.push(change));
  return { readModel, changes };
}

/** Messages take real time. All channels of a thread get one in the same turn of the event loop. */
function nextMessage(channel): Promise<unknown> {
  return new Promise((resolve) => {
    channel.onmessage = ({ data }) => setImmediate(resolve, data);
    channel.ref();
  }).finally(() => channel.close());
}

/** Lets the time pass, and says whether changes were announced meanwhile. */
async function isAnnouncedWithin(ms: number, played = exporter): Promise<boolean> {
  const message = nextMessage(writtenChannel(file));
  await played.pass(ms);
  const sender = writtenChannel(file);
  sender.postMessage({ kind: 'nothing' });
  sender.close();
  return (await message).kind === 'announced';
}

it('writes changes that nobody reads every five seconds', async () => {
  for (let ms = 0; ms < UNREAD_WRITE_DELAY_MS; ms += 100) {
    expect(exporter.last.position).toBe(-1);
    await createOne();
    await exporter.pass(100);
  }
  expect(exporter.last.position).toBe(scenario.engine.records.at(-1)?.position);
});

it.each([
  [
    'the partition is busy',
    (own) => {
      while (own.engine.records.at(-1).position < MAX_UNREAD_RECORDS) own.create('order');
    },
  ],
  ['the log of incidents needs it', (own) => own.create('broken')],
  [
    'an export follows the history',
    (own) => {
      const database = openDatabase(file);
      new ChangeFeed(database, 1).start();
      database.close();
      own.create('order');
    },
  ],
])('writes after one second if %s', async (_, work) => {
  const own = new Scenario();
  own.deploy(MODEL);
  own.deploy(MODEL.replace('order', 'broken').replace('type=charge', 'type="=missing"'));
  work(own);
  await exporter.play(own.engine.records);
  await exporter.pass(MAX_WRITE_DELAY_MS - 1);
  expect(exporter.last.position).toBe(-1);

  await exporter.pass(1);

  expect(exporter.last.position).toBe(own.engine.records.at(-1).position);
});

it(
  'announces a change after a short pause, and writes it for the first query',
  { tags: 'long' },
  async () => {
    const { readModel, changes } = await reader();
    const key = await createOne();
    await exporter.pass(ANNOUNCEMENT_PAUSE_MS);
    await expect.poll(() => changes).toMatchObject([{ processInstanceKeys: [key] }]);
    expect(exporter.last.position).toBe(-1);

    const awaited = nextMessage(awaitedChannel(file));
    const found = readModel.find('process-instances', key, FULL_ACCESS);
    await awaited;
    await exporter.pass(1);

    expect(await found).toMatchObject({ processInstanceKey: key });
    expect(changes).toHaveLength(1);
  },
);

it(
  'answers a query from the file while the writer is stuck, and tells the listeners again after the write',
  { tags: 'long' },
  async () => {
    const runtime = new VirtualRuntime();
    const { readModel, changes } = await reader(runtime);
    const key = await createOne();
    await exporter.pass(ANNOUNCEMENT_PAUSE_MS);
    await expect.poll(() => changes).toHaveLength(1);

    const found = readModel.find('process-instances', key, FULL_ACCESS);
    runtime.advance(MAX_ANNOUNCED_WAIT_MS);
    expect(await found).toBeUndefined();
    await exporter.pass(UNREAD_WRITE_DELAY_MS);

    await expect.poll(() => changes[1]).toMatchObject({ isIncomplete: true });
    expect(await readModel.find('process-instances', key, FULL_ACCESS)).toBeDefined();
  },
);

it(
  'repeats a periodic query after a change, but not after an empty poll, and fails with the writer',
  { tags: 'long' },
  async () => {
    const { readModel, changes } = await reader();
    const queues = () => readModel.ask('job-queues', { limit: 9, isPeriodic: true }, FULL_ACCESS);
    const queueAfter = async (change: () => unknown) => {
      changes.length = 0;
      change();
      await exporter.play(scenario.engine.records);
      await exporter.pass(UNREAD_WRITE_DELAY_MS);
      await expect.poll(() => changes).not.toEqual([]);
      return (await queues())[0];
    };
    const poll = { type: 'other', timeout: 1, maxJobsToActivate: 1 };
    const first = await queueAfter(() => scenario.create('order'));
    expect(await queueAfter(() => scenario.engine.send('JOB_BATCH', 'ACTIVATE', NO_KEY, poll))).toBe(first);
    expect(await queueAfter(() => scenario.create('order'))).toMatchObject({ count: first.count + 1 });
    readModel.watchWriting(() => 'The disk is full.');
    await expect(queues()).rejects.toThrow('The disk is full.');
  },
);

it('announces many changes later while more keep coming', { tags: 'long' }, async () => {
  await createMany();
  for (let pause = 1; pause <= MAX_ANNOUNCEMENT_PAUSES; pause += 1) {
    await createOne();
    expect(await isAnnouncedWithin(ANNOUNCEMENT_PAUSE_MS)).toBe(pause === MAX_ANNOUNCEMENT_PAUSES);
  }
});

it('announces many changes when no more have come for a moment', { tags: 'long' }, async () => {
  await createMany();
  expect(await isAnnouncedWithin(ANNOUNCEMENT_PAUSE_MS * (IDLE_ANNOUNCEMENT_PAUSES - 1))).toBe(false);
  expect(await isAnnouncedWithin(ANNOUNCEMENT_PAUSE_MS)).toBe(true);
});

it('writes many changes at once when somebody waits for them', { tags: 'long' }, async () => {
  const position = await createMany();
  const { readModel } = await reader();
  // given a read that must see the last change
  const awaited = nextMessage(awaitedChannel(file));
  const isReached = readModel.reached(1, position, 30_000);
  await awaited;
  // when no pause is over yet
  await exporter.pass(1);
  // then it is written
  expect(await isReached).toBe(true);
  expect(exporter.last.position).toBe(position);
  // but the next reader waits for the end of a pause, so that readers cannot multiply the transactions
  const nextPosition = await createMany();
  const nextAwaited = nextMessage(awaitedChannel(file));
  const isNextReached = readModel.reached(1, nextPosition, 30_000);
  await nextAwaited;
  await exporter.pass(1);
  expect(exporter.last.position).toBe(position);
  await exporter.pass(WRITE_PAUSE_MS);
  expect(await isNextReached).toBe(true);
});

it(
  'returns to rare writes after somebody has waited for a position beyond the end of the log',
  { tags: 'long' },
  async () => {
    const { readModel } = await reader();
    const awaited = nextMessage(awaitedChannel(file));
    await readModel.reached(1, 1_000_000_000, 1);
    await awaited;
    const isWrittenAfterOnePause = async () => {
      await createOne();
      await exporter.pass(ANNOUNCEMENT_PAUSE_MS);
      return exporter.last.position === scenario.engine.records.at(-1)?.position;
    };

    for (let write = 0; write < MAX_WRITES_FOR_POSITION; write += 1)
      expect(await isWrittenAfterOnePause()).toBe(true);
    expect(await isWrittenAfterOnePause()).toBe(false);
  },
);

/** Of partition 2, with the same file. */
async function neighbour(): Promise<PlayedExporter> {
  const args = { file, retention: { afterEndMs: Infinity, ofProcess: {} } };
  return PlayedExporter.start(new ReadModelExporter(), { args, partitionId: 2 });
}

it(
  'announces a few changes later while another partition on the thread has many',
  { tags: 'long' },
  async () => {
    const other = await neighbour();
    await createMany();
    await other.play(scenario.engine.records.slice(0, 1));

    expect(await isAnnouncedWithin(ANNOUNCEMENT_PAUSE_MS, other)).toBe(false);
    await exporter.pass(UNREAD_WRITE_DELAY_MS);
    expect(await isAnnouncedWithin(ANNOUNCEMENT_PAUSE_MS, other)).toBe(true);
    await other.stop();
  },
);

it('goes on writing when another partition on the thread has stopped', { tags: 'long' }, async () => {
  await (await neighbour()).stop();
  const position = await createMany();
  await exporter.pass(UNREAD_WRITE_DELAY_MS);
  expect(exporter.last.position).toBe(position);
  expect(exporter.messages).toEqual([]);
});
