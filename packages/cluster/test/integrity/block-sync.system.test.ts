// The broker's own syncs of the blocks that nats-server writes (ADR 267).
import fs from 'node:fs';
import { open } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BlockSync } from '../../src/integrity/block-sync.js';
import { streamDirectory } from '../../src/integrity/replica-files.js';
import { SERVER_CHECK_PERIOD_MS } from '../../src/limits.js';

const TIMEOUT = { timeout: 10_000 };
const systemError = (code) => Object.assign(new Error(code), { code });

/** A stream whose first block is synced. Each block contains its own name. */
async function watchedStream() {
  const directory = fs.mkdtempSync(join(tmpdir(), 'grevy-blocks-'));
  const folder = join(directory, streamDirectory('log_1'), 'msgs');
  const write = (block) => fs.writeFileSync(join(folder, block), block);
  fs.mkdirSync(folder, { recursive: true });
  write('9.blk');
  const synced = [];
  const handle = await open(join(folder, '9.blk'));
  const datasync = vi.spyOn(Object.getPrototypeOf(handle), 'datasync').mockImplementation(async function () {
    synced.push(await this.readFile('utf8'));
  });
  await handle.close();

  const runtime = new VirtualRuntime();
  const closing = new AbortController();
  const [onWaiting, addDamage] = [vi.fn(), vi.fn()];
  onTestFinished(() => {
    closing.abort();
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    fs.rmSync(directory, { recursive: true });
  });
  new BlockSync(
    { directory, damaged: { add: addDamage } },
    { runtime, onWaiting, closed: closing.signal },
  ).start();
  const syncedAfterPass = () => {
    runtime.advance(SERVER_CHECK_PERIOD_MS);
    return synced;
  };
  await expect.poll(syncedAfterPass, TIMEOUT).toContain('9.blk');
  return { write, synced, syncedAfterPass, datasync, onWaiting, addDamage };
}

test('a new block is synced without waiting for the next pass', async () => {
  const { write, synced } = await watchedStream();

  write('10.blk');

  await expect.poll(() => synced, TIMEOUT).toContain('10.blk');
});

test('a folder that cannot be watched is synced by the next pass', async () => {
  const watch = vi.spyOn(fs, 'watch').mockImplementation(() => {
    throw systemError('ENOSPC');
  });
  syncBuiltinESMExports();
  const { write, syncedAfterPass } = await watchedStream();

  write('10.blk');

  await expect.poll(syncedAfterPass, TIMEOUT).toContain('10.blk');
  expect(watch).toHaveBeenCalled();
});

test('an I/O error marks the replica as damaged', async () => {
  const { write, datasync, addDamage } = await watchedStream();
  datasync.mockRejectedValueOnce(systemError('EIO'));

  write('10.blk');

  await expect.poll(() => addDamage.mock.calls, TIMEOUT).toEqual([['log_1', '10.blk could not be synced']]);
});

test('another error is logged once, and the sync is retried without a further append', async () => {
  const { write, syncedAfterPass, datasync, onWaiting, addDamage } = await watchedStream();
  for (let attempt = 0; attempt < 5; attempt += 1) datasync.mockRejectedValueOnce(systemError('ENOSPC'));

  write('10.blk');

  await expect.poll(syncedAfterPass, TIMEOUT).toContain('10.blk');
  expect(onWaiting.mock.calls).toEqual([
    ['The newest block of log_1 cannot be synced, and is retried: ENOSPC'],
  ]);
  expect(addDamage).not.toHaveBeenCalled();
});
