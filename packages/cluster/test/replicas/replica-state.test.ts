// The checkpoint of a replica: its copies, its replacement by a snapshot, and whether it belongs to the log.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { LogError } from '@grevy/log';
import { CheckpointStore } from '@grevy/store';
import { put } from '@grevy/test-support/mocks/temporary-files';
import { expect, it, vi } from 'vitest';
import {
  HIGH_WATER_MARK_PERIOD_MS,
  LOST_LOG_MS,
  SNAPSHOT_RETRY_MS,
  WAITING_LINE_MS,
} from '../../src/limits.js';
import { CheckpointFiles } from '../../src/replicas/checkpoint-files.js';
import { hasOtherBatch, HighWaterMarkFile, readHighWaterMark } from '../../src/replicas/high-water-mark.js';
import { ReplicaState } from '../../src/replicas/replica-state.js';
import { SnapshotChecksumError } from '../../src/snapshots/snapshot-store.js';
import { FileClock } from '../file-clock.js';
import { containing } from '../mock-brokers.js';
import { loggerTo, mockCheckpoints } from './mock-replica.js';

const cursorAt = (position: number) => ({ position, hash: Buffer.from('hash') });

/** The checkpoint is at 50, and the snapshot at 120. */
function replica(start = 0, end = 200) {
  const [stores, clock] = [mockCheckpoints(), new FileClock()];
  const { directory, runtime, lines } = clock;
  put(directory, { 'state/data.mdb': '50' });
  const log = {
    partitionId: 1,
    start,
    async find(at) {
      if (at <= log.start) throw new LogError('TRIMMED', 'It is gone.');
      return cursorAt(at === 'start' ? log.start : Math.min(end, at - 1));
    },
    follow: ({ position }) => [{ cursor: cursorAt(position + 1) }],
  };
  const newest = vi.fn(() => ({ id: 'a', byteLength: 3, cursor: cursorAt(120), read: () => ['1', '20'] }));
  const disk = new CheckpointFiles(join(directory, 'state'));
  const state = new ReplicaState({ disk, log, snapshots: { newest }, runtime, logger: loggerTo(lines) });
  return { ...stores, ...clock.waiting, clock, directory, log, newest, disk, state };
}

it('takes a snapshot only if the log lacks a record, and waits for one, whatever a crash has left', async () => {
  const { state, closed, log, newest, clock, directory, openStores } = replica(50);
  put(directory, { 'state.arriving/data.mdb': '1', 'state.replaced/data.mdb': '2' });
  expect(await state.catchUp(closed)).toBe(false);
  log.start = 51;
  expect(await state.catchUp(AbortSignal.abort())).toBe(false);
  newest.mockReturnValue(undefined);
  const catchingUp = state.catchUp(closed);
  await clock.pass(2 * WAITING_LINE_MS);
  newest.mockReset();
  await clock.pass(SNAPSHOT_RETRY_MS);
  expect(clock.lines).toEqual(containing('There is none', 'There is none', 'starts from a snapshot'));
  expect([await catchingUp, state.checkpoints.position, readdirSync(directory), openStores.size]).toEqual([
    true,
    120,
    ['state'],
    1,
  ]);
});

it.each([
  ['continues an interrupted download', new Error('silence'), 'a', '1'],
  ['downloads another snapshot from its start', new Error('silence'), 'b', ''],
  ['discards a download with a wrong checksum', new SnapshotChecksumError('wrong'), 'a', ''],
])('keeps its checkpoint, and after a restart %s', async (_, error, id, expected) => {
  const { disk, directory, openStores } = replica();
  function* interrupted() {
    yield '1';
    throw error;
  }
  await expect(disk.replace({ id: 'a', byteLength: 3, read: interrupted })).rejects.toBe(error);
  expect([...openStores]).toMatchObject([{ position: 50 }]);

  const restarted = new CheckpointFiles(join(directory, 'state'));
  async function* read(received) {
    expect(await text(received)).toBe(expected);
    yield '120'.slice(expected.length);
  }
  await restarted.replace({ id, byteLength: 3, read });
  expect(restarted.checkpoints.position).toBe(120);
});

it.each([
  [1000, /\d+ bytes are missing.* 1000 bytes have to stay free/],
  [2 ** 52, /\d+ bytes are missing.* 500 bytes have to stay free/],
])(
  'declines a download that would cross the next threshold, if processing needs %i bytes',
  async (processingBytes, message) => {
    const watermarks = { processingBytes, replicationBytes: 500 };
    const disk = new CheckpointFiles(join(replica().directory, 'state'), undefined, watermarks);
    await expect(disk.replace({ id: 'a', byteLength: 2 ** 51 })).rejects.toThrow(message);
  },
);

it.each([
  [false, [50, 120]],
  [true, [50]],
])('repeats a failed step after a compaction, unless it is closed (%s)', async (isClosed, expected) => {
  const { state, closed, log } = replica();
  const positions = [];
  const repeating = state.despiteCompaction(isClosed ? AbortSignal.abort() : closed, () => {
    log.start = 100;
    positions.push(state.checkpoints.position);
    throw new Error('failed');
  });
  await expect(repeating).rejects.toThrow('failed');
  expect(positions).toEqual(expected);
});

it.each([
  [0, 50, undefined, 'fits', 0],
  [0, 49, undefined, 'lacks position 50', LOST_LOG_MS],
  [0, 59, 'hash', 'lacks position 60', LOST_LOG_MS],
  [0, 60, 'hash', 'fits', 0],
  [0, 60, 'other', 'lacks position 60', 0],
  [70, 80, 'other', 'fits', 0],
])(
  'a log after %i up to %i, with the hash %s seen at 60, %s',
  async (start, end, hash, outcome, waitedMs) => {
    const { state, clock, runtime } = replica(start, end);
    runtime.advance(1000);
    const check = state.refuseLostLog(hash && { position: 60, hash: btoa(hash) });
    expect(await clock.resultOf(check).then(() => 'fits', String)).toContain(outcome);
    expect([runtime.monotonicMs() - 1000, clock.lines.length]).toEqual([waitedMs, waitedMs && 2]);
  },
);

it('a log that cannot be read does not count as fitting', async () => {
  const { state, log } = replica();
  log.find = () => Promise.reject(new LogError('CLOSED', 'closed'));
  await expect(state.refuseLostLog()).rejects.toThrow('closed');
  await expect(hasOtherBatch(log, {})).rejects.toThrow('closed');
});

it('hands out only verified copies of a checkpoint that has records', async () => {
  const { disk, directory, verifier } = replica();
  verifier.mockImplementationOnce((_program, _arguments, _options, done) =>
    done(new Error('bad page'), '', ''),
  );
  await expect(disk.copy()).rejects.toThrow('bad page');
  expect(readdirSync(directory)).toEqual(['state']);
  const copy = await disk.copy();
  expect(await text(copy.read())).toBe('50');
  await copy.remove();
  expect(readdirSync(directory)).toEqual(['state']);
  expect(await new CheckpointFiles(join(directory, 'empty')).copy()).toBeUndefined();
});

it('closes a checkpoint only after its copies have ended', async () => {
  const { disk, clock, runtime, openStores } = replica();
  disk.checkpoints.backup = () => new Promise((_, reject) => runtime.after(1, reject));
  const outcomes = Promise.allSettled([disk.copyInto('backup'), disk.close()]);
  await clock.settled();
  expect(openStores.size).toBe(1);
  expect(await clock.resultOf(outcomes)).toMatchObject([{ status: 'rejected' }, { status: 'fulfilled' }]);
  expect(openStores.size).toBe(0);
});

it('moves a checkpoint aside only if it is damaged, and other replicas have the state', () => {
  const { directory } = replica();
  const [path, onQuarantine] = [join(directory, 'state'), vi.fn()];
  put(directory, { 'state/data.mdb': 'garbage', 'state.damaged/older': '' });
  expect(() => new CheckpointFiles(path)).toThrow('corrupted');
  CheckpointStore.open.mockThrowOnce(new Error('EMFILE'));
  expect(() => new CheckpointFiles(path, onQuarantine)).toThrow('EMFILE');
  expect(new CheckpointFiles(path, onQuarantine).checkpoints.position).toBe(0);
  expect(readdirSync(onQuarantine.mock.lastCall[1])).toEqual(['data.mdb']);
});

it('stores the high-water mark periodically', async () => {
  const clock = new FileClock();
  const file = new HighWaterMarkFile(clock.directory, clock.runtime);
  for (const position of [1, 2]) {
    file.follows(cursorAt(position));
    await clock.pass(HIGH_WATER_MARK_PERIOD_MS);
    expect(await readHighWaterMark(clock.directory)).toEqual({ position, hash: btoa('hash') });
  }
});

it.each([
  ...['{', 'null', '{"position":1}', '{"hash":""}'].map((content) => [
    { 'seen.json': content },
    'is damaged',
  ]),
  [{ 'seen.json/file': '' }, 'EISDIR'],
])('does not take %j for a missing high-water mark', async (files, message) => {
  const { directory } = new FileClock();
  put(directory, files);
  await expect(readHighWaterMark(directory)).rejects.toThrow(message);
});
