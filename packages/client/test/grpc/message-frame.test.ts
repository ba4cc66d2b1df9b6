import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { framed, MessageReader } from '../../src/grpc/message-frame.js';

const LIMIT = 1_000;

it('messages are found however their bytes are cut', async () => {
  const messages = fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 8 });
  await fc.assert(
    fc.property(messages, fc.array(fc.nat(30)), (sent, cuts) => {
      const reader = new MessageReader(LIMIT);
      let rest = Buffer.concat(sent.map((message) => framed(message, LIMIT)));
      const found: Buffer[] = [];
      for (const bytes of [...cuts, rest.length]) {
        found.push(...reader.add(rest.subarray(0, bytes)));
        rest = rest.subarray(bytes);
      }
      expect(found.map((message) => [...message])).toEqual(sent.map((message) => [...message]));
      expect(reader.isWithinMessage).toBe(false);
    }),
    { seed: 20_261_218 },
  );
});

it('a message above the limit is refused before it is read, or sent', () => {
  expect(framed(Buffer.of(7), 1)).toEqual(Buffer.of(0, 0, 0, 0, 1, 7));
  expect(() => framed(new Uint8Array(LIMIT + 1), LIMIT)).toThrow(
    'Attempted to send message larger than max (1001 vs 1000)',
  );
  expect(() =>
    new MessageReader(LIMIT).add(framed(new Uint8Array(LIMIT + 1), 2 * LIMIT).subarray(0, 5)),
  ).toThrow('Received message larger than max (1001 vs 1000)');
});
