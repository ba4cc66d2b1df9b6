// The parts with which readers keep their memory in proportion to what they have read.
import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_BORROWED_CHUNKS } from '../src/limits.js';
import { ByteAccumulator, FrameSplitter, holdBack, readAll, RequestSlots } from '../src/memory/index.js';

const sliceOfLargeBuffer = () => Buffer.alloc(65_536, 7).subarray(10, 20);

describe('an accumulator', () => {
  it('returns a single chunk without a copy', () => {
    const chunk = sliceOfLargeBuffer();
    const accumulator = new ByteAccumulator();

    accumulator.add(chunk);

    expect(accumulator.take()).toBe(chunk);
  });

  it('does not keep the buffer of a slice beyond the turn', async () => {
    const accumulator = new ByteAccumulator();

    accumulator.add(sliceOfLargeBuffer());
    await nextTurn();

    expect(accumulator.bytes).toEqual(Buffer.alloc(10, 7));
    expect(accumulator.bytes.buffer.byteLength).toBe(10);
  });

  it('keeps a bounded number of slices within one turn', () => {
    const all = Array.from({ length: 3 * MAX_BORROWED_CHUNKS }, () => new ByteAccumulator());

    for (const accumulator of all) accumulator.add(sliceOfLargeBuffer());

    const slices = all.filter(({ bytes }) => bytes.buffer.byteLength > bytes.length);
    expect(slices.length).toBeLessThanOrEqual(MAX_BORROWED_CHUNKS);
  });

  it('grows with what arrives, not with what is announced, and not beyond that', () => {
    const accumulator = new ByteAccumulator();

    for (let count = 0; count < 100; count++) accumulator.add(Buffer.of(count), 1_000);
    expect(accumulator.memoryBytes).toBeLessThanOrEqual(200);
    accumulator.add(Buffer.alloc(800), 1_000);
    accumulator.add(Buffer.alloc(100), 1_000);

    expect(accumulator.memoryBytes).toBe(1_000);
  });
});

it('a splitter finds the same frames however the bytes are cut', async () => {
  const payloads = fc.array(fc.uint8Array({ maxLength: 200, size: 'max' }), { maxLength: 8 });
  await fc.assert(
    fc.property(payloads, fc.array(fc.integer({ min: 1, max: 90 }), { minLength: 1 }), (sent, cuts) => {
      const bytes = Buffer.concat(sent.flatMap((payload) => [Buffer.of(0, payload.length), payload]));
      const found: Buffer[] = [];
      const splitter = new FrameSplitter(
        { headerBytes: 2, payloadBytes: (data, start) => data.readUInt16BE(start) },
        (data, start, end) => found.push(data.subarray(start + 2, end)),
      );

      for (let start = 0, cut = 0; start < bytes.length; cut++) {
        splitter.add(bytes.subarray(start, (start += cuts[cut % cuts.length] ?? 1)));
      }

      expect(found).toEqual(sent.map((payload) => Buffer.from(payload)));
      expect(splitter.isWithinFrame).toBe(false);
    }),
  );
});

it('a stream that is held back stops its source, and gets all bytes as one chunk before its end', async () => {
  const stream = new Readable({ read: () => undefined });
  const chunks: string[] = [];
  stream.on('data', (chunk) => chunks.push(String(chunk)));
  holdBack(stream);

  const wantsMore = [...'abc'].map((letter) => stream.push(Buffer.from(letter)));
  stream.push(null);
  await new Promise((resolve) => stream.once('end', resolve));

  expect(wantsMore).toEqual([false, false, false]);
  expect(chunks).toEqual(['abc']);
});

it(
  'reading all of an endless stream fails at the limit and closes the stream',
  { tags: 'long' },
  async () => {
    const endless = new Readable({ read: () => endless.push('x'.repeat(100)) });

    await expect(readAll(endless, 1_000_000, () => new Error('too large'))).rejects.toThrow('too large');

    expect(endless.destroyed).toBe(true);
  },
);

describe('request slots', () => {
  it('evict the oldest unprotected requests to free space', () => {
    const slots = new RequestSlots(30);
    const evicted: string[] = [];
    const take = (name: string, bytes = 10) => slots.take(bytes, () => evicted.push(name));
    take('served')?.protect();
    take('older');
    take('newer');

    take('first');
    expect(evicted).toEqual(['older']);
    take('second', 20);

    expect(evicted).toEqual(['older', 'newer', 'first']);
  });

  it('have no capacity while protected requests fill them, however often one is released', () => {
    const slots = new RequestSlots(20);
    const take = () => slots.take(10, () => expect.unreachable());
    const [first, second] = [take(), take()];
    first?.protect();
    second?.protect();
    expect(take()).toBeUndefined();

    first?.release();
    first?.release();
    take()?.protect();

    expect(take()).toBeUndefined();
  });
});
