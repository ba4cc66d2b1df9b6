// The formats of compressed batches. The system tier has garbled and very large ones.
import { gzipSync } from 'node:zlib';
import { compressFrameSync } from 'lz4-napi';
import { compressSync } from 'snappy';
import { expect, it } from 'vitest';
import { decompressGzip, decompressLz4, decompressSnappy, decompressZstd } from '../src/compression.js';

const TEXT = 'order '.repeat(1_000);
const HALF = compressSync(TEXT.slice(3_000));
const BLOCK = Buffer.of(0, 0, HALF.length >> 8, HALF.length, ...HALF);

it.each([
  ['gzip', decompressGzip, gzipSync(TEXT)],
  ['Snappy of librdkafka', decompressSnappy, compressSync(TEXT)],
  [
    'Snappy of Java',
    decompressSnappy,
    Buffer.concat([Buffer.from('\x82SNAPPY\0\0\0\0\x01\0\0\0\x01', 'latin1'), BLOCK, BLOCK]),
  ],
  ['LZ4', decompressLz4, compressFrameSync(TEXT)],
  ['Zstandard', decompressZstd, Buffer.from('28b52ffd607016750000306f726465722001006797be1401', 'hex')],
])('reads %s, unless it is truncated', async (_, decompress, batch) => {
  expect(String(await decompress(batch))).toBe(TEXT);
  await expect(decompress(batch.subarray(0, -9))).rejects.toThrow();
});

it('rejects a Snappy block that announces one byte more than 256 MiB', async () => {
  await expect(decompressSnappy(Buffer.of(0x81, 0x80, 0x80, 0x80, 1))).rejects.toThrow(
    'MAX_KAFKA_BATCH_BYTES',
  );
});
