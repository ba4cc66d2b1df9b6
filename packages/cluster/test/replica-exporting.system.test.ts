import { MemoryPositionStore, type PositionStore } from '@grevy/broker';
import { encodeRecords, VolatileLog } from '@grevy/log';
import { InvariantError } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RECORDING_EXPORTER, timerRecord } from '@grevy/test-support/broker/exporting-partition';
import { ManualClock } from '@grevy/test-support/broker/manual-clock';
import { MAX_DELAYED_RECORDS, OWN_EXPORT_DELAY_MS } from '../src/limits.js';
import { ReplicaExporting, type ReplicaExportingOptions } from '../src/replicas/replica-exporting.js';

const POLLING = { timeout: 20_000 };

let directory: string;
let log: VolatileLog;
let errors: string[];
let exporting: ReplicaExporting;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'grevy-exporting-'));
  log = new VolatileLog({ partitionId: 1 });
  errors = [];
});
afterEach(async () => {
  await exporting.close();
  await rm(directory, { recursive: true });
});

function recording(args = {}): ReplicaExportingOptions['exporters'][number] {
  return { id: 'recording', module: RECORDING_EXPORTER, args: { file: join(directory, 'notes'), ...args } };
}

function notes(): Promise<string> {
  return readFile(join(directory, 'notes'), 'utf8').catch(() => '');
}

async function open(options: Partial<ReplicaExportingOptions>): Promise<void> {
  const ignore = () => undefined;
  exporting = new ReplicaExporting({
    log,
    exporters: [recording()],
    settings: undefined,
    sharedPositions: new MemoryPositionStore(),
    ownPositions: new MemoryPositionStore(),
    directory,
    logger: { debug: ignore, info: ignore, warn: ignore, error: (_, message) => errors.push(message) },
    runtime: SYSTEM_RUNTIME,
    ...options,
  });
  await exporting.open(() => Promise.resolve(Infinity));
}

async function writeRecords(count: number, recordCount = 1): Promise<void> {
  const leadership = await log.lead(log.end);
  if (leadership.kind !== 'leading') throw new Error('Nobody else writes this log.');
  for (let firstPosition = 1; firstPosition <= count; firstPosition += recordCount) {
    const records = Array.from({ length: recordCount }, (_, index) => timerRecord(firstPosition + index));
    await leadership.writer.append({ firstPosition, recordCount, payload: encodeRecords(records) });
  }
}

test('given positions that cannot be read when a replica begins to lead, then its exporters start as soon as they can', async () => {
  const stored = new MemoryPositionStore();
  let isReachable = false;
  let attempts = 0;
  const sharedPositions: PositionStore = {
    load: () => (isReachable ? stored.load() : Promise.reject(new Error(`timeout ${++attempts}`))),
    save: (positions) => stored.save(positions),
  };
  await open({ sharedPositions });

  exporting.leads(true);
  await expect.poll(() => attempts).toBeGreaterThan(0);
  expect(exporting.status().phase).toBe('CLOSED');
  isReachable = true;

  await expect.poll(() => exporting.status().phase, POLLING).toBe('EXPORTING');
  expect(await notes()).toContain('open');
  expect(errors).toEqual([]);
});

test('given a log that has been compacted by more than an exporter may lag, then one that is new on this machine is not given up', async () => {
  await writeRecords(100);
  await log.compactBefore(96);
  const lag = { maxRecords: 10, then: 'give-up-exporter' } as const;
  const runtime = new ManualClock();

  await open({ exporters: [{ ...recording(), lag, runsOnEachReplica: true }], runtime });
  exporting.notifyCommitted(100);

  await expect.poll(() => runtime.advance(1000).then(() => exporting.ownPosition), POLLING).toBe(100);
  expect(errors).toEqual([]);
});

test.each([
  ['the delay ends', (clock: ManualClock) => clock.advance(1)],
  ['it becomes the leader', () => exporting.leads(true)],
  ['a query needs them', () => exporting.notifyOwn()],
])('given a follower, then its own exporters get new records when %s', async (_, release) => {
  const clock = new ManualClock();
  await open({ exporters: [{ ...recording(), runsOnEachReplica: true }], runtime: clock });
  const exportedPosition = () => exporting.status().exporters[0]?.exportedPosition;
  await writeRecords(3);

  for (const position of [1, 2, 3]) exporting.notifyCommitted(position);
  await clock.advance(OWN_EXPORT_DELAY_MS - 1);
  expect(exportedPosition()).toBe(-1);
  await release(clock);

  await expect.poll(exportedPosition, POLLING).toBe(3);
});

test.each([
  ['leader', 15],
  ['follower', 15],
])('given a %s, then its own exporters get a record within %i ms of virtual time', async (role, delayMs) => {
  const clock = new ManualClock();
  await open({ exporters: [{ ...recording(), runsOnEachReplica: true }], runtime: clock });
  exporting.leads(role === 'leader');
  await writeRecords(1);

  exporting.notifyCommitted(1);
  await clock.advance(delayMs);

  await expect.poll(() => exporting.status().exporters[0]?.exportedPosition, POLLING).toBe(1);
});

test('given a broken invariant while the exporters start, then the replica can no longer write', async () => {
  const sharedPositions = { load: () => Promise.reject(new InvariantError('broken')) };
  await open({ sharedPositions });

  exporting.leads(true);

  await expect.poll(() => errors[0], POLLING).toContain('broken');
  await expect(writeRecords(1)).rejects.toMatchObject({ code: 'CLOSED' });
});

test('given a follower that receives many records, then its own exporters get them before the delay ends', async () => {
  const exporters = [{ ...recording({ onlyValueType: 'JOB' }), runsOnEachReplica: true }];
  const clock = new ManualClock();
  await open({ exporters, runtime: clock });
  const exportedPosition = () => exporting.status().exporters[0]?.exportedPosition;
  await writeRecords(MAX_DELAYED_RECORDS, 1_000);

  exporting.notifyCommitted(MAX_DELAYED_RECORDS - 1_000);
  await clock.advance(OWN_EXPORT_DELAY_MS - 1);
  expect(exportedPosition()).toBe(-1);
  exporting.notifyCommitted(MAX_DELAYED_RECORDS);

  await expect.poll(() => clock.advance(0).then(exportedPosition), POLLING).toBe(MAX_DELAYED_RECORDS);
});

test('given a record that its target refuses, then it is kept in the directory of the partition', async () => {
  await writeRecords(3);
  await open({ exporters: [{ ...recording({ refuses: 2 }), refusal: { then: 'file', tries: 1 } }] });

  exporting.leads(true);

  await expect.poll(notes, POLLING).toContain('3\n');
  const refused = await readFile(join(directory, 'refused-records', 'recording.jsonl'), 'utf8');
  expect(JSON.parse(refused)).toMatchObject({ reason: 'not this one', record: { position: 2 } });
});

test('given a pause that comes while a replica begins to lead, then its exporters are paused', async () => {
  await open({});

  exporting.leads(true);
  await exporting.operate('pause-exporting');

  expect(exporting.status()).toMatchObject({ phase: 'PAUSED', exporters: [{ id: 'recording' }] });
});

test('given an exporter that lags by more than it may, then it is given up once, and the log is free', async () => {
  await writeRecords(20);
  const lag = { maxRecords: 10, then: 'give-up-exporter' } as const;
  const runtime = new ManualClock();

  await open({
    exporters: [{ ...recording({ acknowledge: false }), lag, runsOnEachReplica: true }],
    runtime,
  });
  exporting.notifyCommitted(20);

  await expect.poll(() => runtime.advance(1000).then(() => exporting.ownPosition), POLLING).toBe(Infinity);
  expect(errors).toEqual([expect.stringContaining('is disabled')]);
});

test('given a leader that lacks the exporter of its predecessor, then the log is kept until it hears of the removal', async () => {
  await writeRecords(20);
  const sharedPositions = new MemoryPositionStore();
  await sharedPositions.save(new Map([['audit', { position: 5, metadata: undefined }]]));
  await open({ exporters: [], sharedPositions });
  const remove = () => exporting.operateExporter({ kind: 'remove-exporter', exporterId: 'audit' });
  await remove();

  exporting.leads(true);
  await expect.poll(() => exporting.sharedPosition, POLLING).toBe(5);
  expect(exporting.status().missing).toMatchObject([{ id: 'audit' }]);
  await remove();

  expect([exporting.sharedPosition, (await sharedPositions.load()).size]).toEqual([Infinity, 0]);
});
