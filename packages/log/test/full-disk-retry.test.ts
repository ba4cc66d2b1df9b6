/** A log whose disk is full for a while goes on by itself. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openSegmentFile, type OpenSegmentFile } from '../src/segment-file.js';
import { SegmentLog } from '../src/segment-log.js';
import { payload, readTexts } from './conformance/local-log.js';
import { SMALL_SEGMENT, temporaryLog } from './temporary-log.js';

type Operation = 'create' | 'write' | 'sync';

/** A write that fails leaves a part of its bytes, and a sync that fails drops what was written. */
function diskThatFills(operation: Operation) {
  const disk = { isFull: false };
  const failIfFull = async (at: Operation, damage?: () => Promise<void>) => {
    if (!disk.isFull || at !== operation) return;
    await damage?.();
    throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
  };
  const openFile: OpenSegmentFile = async (path, access) => {
    if (access === 'create') await failIfFull('create');
    const file = await openSegmentFile(path, access);
    let dropLastWrite = () => Promise.resolve();
    return {
      ...file,
      async write(parts, offset) {
        const bytes = Buffer.concat(parts);
        await failIfFull('write', () => file.write([bytes.subarray(0, 10)], offset));
        dropLastWrite = () => file.write([new Uint8Array(bytes.length)], offset);
        await file.write(parts, offset);
      },
      sync: () => failIfFull('sync', dropLastWrite).then(() => file.sync()),
    };
  };
  return Object.assign(disk, { openFile });
}

async function logOnFullDisk(operation: Operation) {
  const files = await temporaryLog();
  const disk = diskThatFills(operation);
  const log = await SegmentLog.open({
    directory: files.directory,
    partitionId: 1,
    segmentBytes: SMALL_SEGMENT,
    openFile: disk.openFile,
  });
  onTestFinished(() => log.close());
  const listener = { full: vi.fn(), recovered: vi.fn() };
  log.fullDiskRetry.enable(listener);
  const leadership = await log.lead(log.end);
  if (leadership.kind !== 'leading') throw new Error('A local log is always led.');
  const append = (position: number, text: string) =>
    leadership.writer.append({ firstPosition: position, recordCount: 1, payload: payload(text) });
  const first = 'acknowledged'.padEnd(1000);
  await append(1, first);
  disk.isFull = true;
  return { files, disk, log, listener, append, first };
}

test.each([
  ['write', 'within a segment', 10],
  ['sync', 'within a segment', 10],
  ['create', 'at a new segment', 3500],
  ['write', 'at a new segment', 3500],
  ['sync', 'at a new segment', 3500],
] as const)('appends wait while a %s fails %s, and are stored afterwards', async (operation, _, length) => {
  const { files, disk, log, listener, append, first } = await logOnFullDisk(operation);
  const texts = ['second'.padEnd(length), 'third'];

  const appends = Promise.all(texts.map((text, index) => append(2 + index, text)));
  await expect.poll(() => listener.full).toHaveBeenCalledOnce();
  expect(log.end.position).toBe(1);
  disk.isFull = false;

  expect(await appends).toEqual(['durable', 'durable']);
  expect(listener.recovered).toHaveBeenCalledOnce();
  await log.close();
  expect(await readTexts(await files.open(), 1)).toEqual([first, ...texts]);
});

test('closing does not wait for space, and keeps what was acknowledged', async () => {
  const { files, log, listener, append, first } = await logOnFullDisk('write');
  const waiting = append(2, 'never acknowledged');
  await expect.poll(() => listener.full).toHaveBeenCalledOnce();

  await Promise.all([log.close(), expect(waiting).rejects.toMatchObject({ code: 'DISK_FULL' })]);

  expect(await readTexts(await files.open(), 1)).toEqual([first]);
});
