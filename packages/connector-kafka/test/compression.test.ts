// The forms of Snappy that a real broker's own compression does not show. The end-to-end tests have the others.
import { compress } from 'snappyjs';
import { expect, it } from 'vitest';
import { decompressSnappy } from '../src/compression.js';

it('reads a bare block, as librdkafka writes it', () => {
  const text = 'order '.repeat(1_000);

  expect(decompressSnappy(compress(Buffer.from(text))).toString()).toBe(text);
});

it('rejects a block that claims to be too large, before it makes room for it', () => {
  expect(() => decompressSnappy(Buffer.from([0xff, 0xff, 0xff, 0xff, 0x07]))).toThrow('too big');
});
