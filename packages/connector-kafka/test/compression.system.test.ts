// The batches that a real broker's own compression does not show. The end-to-end tests have the others.
import { gzipSync } from 'node:zlib';
import { compressFrameSync } from 'lz4-napi';
import { compressSync } from 'snappy';
import { expect, it } from 'vitest';
import { garbled } from '@grevy/test-support/network/garbled-bytes';
import { decompressGzip, decompressLz4, decompressSnappy, decompressZstd } from '../src/compression.js';

const TEXT = 'order '.repeat(1_000);
const BLOCK = compressSync(TEXT);
const SNAPPY_HEADER = Buffer.from('\x82SNAPPY\0\0\0\0\x01\0\0\0\x01', 'latin1');

it.each([
  ['gzip', decompressGzip, gzipSync(TEXT)],
  ['Snappy of librdkafka', decompressSnappy, BLOCK],
  [
    'Snappy of Java',
    decompressSnappy,
    Buffer.of(...SNAPPY_HEADER, 0, 0, BLOCK.length >> 8, BLOCK.length, ...BLOCK),
  ],
  ['LZ4', decompressLz4, compressFrameSync(TEXT)],
  ['Zstandard', decompressZstd, Buffer.from('28b52ffd607016750000306f726465722001006797be1401', 'hex')],
])(
  'rejects truncated %s, comes to an end with garbled batches, and reads the next',
  async (_, decompress, valid) => {
    await expect(decompress(valid.subarray(0, -9))).rejects.toThrow();
    for (const batch of await garbled(valid)) await Promise.allSettled([decompress(batch)]);

    expect(String(await decompress(valid))).toBe(TEXT);
  },
);

it('rejects a literal whose length is negative as a signed integer', async () => {
  await expect(decompressSnappy(Buffer.of(1, 0xfc, 0xfa, 0xff, 0xff, 0xff, 0))).rejects.toThrow('corrupt');
});

it.each([
  ['Snappy', decompressSnappy, Buffer.of(0xff, 0xff, 0xff, 0xff, 0x07)],
  ['gzip', decompressGzip, Buffer.concat(Array(257).fill(gzipSync(Buffer.alloc(2 ** 20))))],
])('rejects a batch in %s that is too large', async (_, decompress, batch) => {
  await expect(decompress(batch)).rejects.toThrow('MAX_KAFKA_BATCH_BYTES');
});
