import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test, vi } from 'vitest';
import { blockSize, totalBytesByDf, totalBytesOfTable } from '../../src/disk/block-size.js';

const GIB = 1024 ** 3;

test('given a transfer size that is 256 times the block, then free space is counted in blocks', () => {
  const status = { bsize: 1024 * 1024, blocks: GIB / 4096 };
  expect(blockSize(status, () => GIB)).toBe(4096);
  expect(blockSize(status, () => GIB + 300 * 4096)).toBe(4096);
});

test('given a system that names the block, or a usual size, then nobody else is asked', () => {
  const ask = vi.fn(() => GIB);
  expect(blockSize({ bsize: 1024 * 1024, frsize: 4096, blocks: 10 }, ask)).toBe(4096);
  expect(blockSize({ bsize: 4096, blocks: 10 }, ask)).toBe(4096);
  expect(ask).not.toHaveBeenCalled();
});

test('given blocks that are large indeed, or no second opinion, then the size counts as it is', () => {
  const status = { bsize: 128 * 1024, blocks: GIB / (128 * 1024) };
  expect(blockSize(status, () => GIB)).toBe(128 * 1024);
  expect(blockSize(status, () => undefined)).toBe(128 * 1024);
});

test('given a table of df whose file system has blanks in its name, then its size is read', () => {
  const table =
    'Filesystem 1024-blocks Used Available Capacity Mounted on\n' +
    '//host/my 2024 share 1048576 1000 1047576 1% /data 7\n';
  expect(totalBytesOfTable(table)).toBe(GIB);
  expect(totalBytesOfTable('df: no such thing')).toBeUndefined();
});

test.runIf(process.platform === 'linux')('given a directory of this machine, then both ways agree', () => {
  const { blocks, bsize } = statfsSync(tmpdir());
  if (blocks === 0) return;
  expect(blockSize({ bsize: bsize * 256, blocks }, () => totalBytesByDf(tmpdir()))).toBe(bsize);
});
