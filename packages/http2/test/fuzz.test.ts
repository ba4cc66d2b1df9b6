// Whatever comes, in whatever pieces: the server ends streams or the connection, and what it says is HTTP/2.
// `npm run fuzz -- http2` goes on trying.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { FrameReader } from '../src/frame-reader.js';
import { HeaderDecoder } from '../src/hpack/header-decoder.js';
import { HeaderEncoder } from '../src/hpack/header-encoder.js';
import { ServerConnection } from '../src/index.js';
import { MemorySocket } from './memory-socket.js';
import { frame, PREFACE } from '@grevy/test-support/network/raw-frames';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 1_000);
const REQUEST = { ':method': 'POST', ':scheme': 'http', ':path': '/a', ':authority': 'test', te: 'trailers' };

interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
  readonly payload: Uint8Array;
}

function bytesOf({ type, flags, streamId, payload }: Frame): Buffer {
  return frame(type, flags, streamId, payload);
}

const streamId = fc.constantFrom(0, 1, 1, 3, 3, 5, 7, 2, 2 ** 31 - 1);
const any = fc.record({
  type: fc.integer({ min: 0, max: 12 }),
  flags: fc.constantFrom(0, 1, 4, 5, 8, 9, 13, 0x20, 0x25, 255),
  streamId,
  payload: fc.uint8Array({ maxLength: 50 }),
});
/** Frames as clients send them, so that the others meet streams in every state. */
const sensible = fc.constantFrom('request', 'request and end', 'data', 'end', 'reset', 'window', 'settings');
const step = fc.record({
  streamId,
  what: fc.oneof({ arbitrary: sensible, weight: 3 }, { arbitrary: any, weight: 1 }),
});

function frameOf(
  encoder: HeaderEncoder,
  { streamId: id, what }: { streamId: number; what: string | Frame },
): Frame {
  const of = (type: number, flags: number, payload: Uint8Array): Frame => ({
    type,
    flags,
    streamId: id,
    payload,
  });
  switch (what) {
    case 'request':
      return of(1, 4, encoder.encode(REQUEST));
    case 'request and end':
      return of(1, 5, encoder.encode(REQUEST));
    case 'data':
      return of(0, 0, Buffer.from('abc'));
    case 'end':
      return of(0, 1, Buffer.from('abc'));
    case 'reset':
      return of(3, 0, Buffer.from([0, 0, 0, 8]));
    case 'window':
      return of(8, 0, Buffer.from([0, 0, 1, 0]));
    case 'settings':
      return { ...of(4, 0, Buffer.from([0, 4, 0, 0, 0, id % 256])), streamId: 0 };
    default:
      return what as Frame;
  }
}

it('a server survives any frames in any pieces', { tags: 'long', timeout: 3_600_000 }, async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), fc.integer({ min: 1, max: 200 }), async (steps, piece) => {
      const socket = new MemorySocket();
      let open = 0;
      new ServerConnection(socket.asSocket, {
        maxStreams: 3,
        onStream: (stream) => {
          open += 1;
          stream.receiver = {
            data: (chunk) => stream.write(chunk),
            requestEnded: () => {
              stream.respond({ ':status': '200' });
              stream.write(Buffer.from('answer'));
              stream.finish({ 'grpc-status': '0' });
            },
            closed: () => (open -= 1),
          };
        },
      });
      const encoder = new HeaderEncoder();
      const sent = Buffer.concat([
        PREFACE,
        bytesOf({ type: 4, flags: 0, streamId: 0, payload: Buffer.alloc(0) }),
        ...steps.map((of) => bytesOf(frameOf(encoder, of))),
      ]);
      await socket.bring(sent, piece);
      await socket.hangUp();

      expect(open).toBe(0);
      const decoder = new HeaderDecoder();
      const reader = new FrameReader((type, _flags, _id, payload) => {
        expect(type).toBeLessThan(10);
        if (type === 1) decoder.decode(payload);
        // INTERNAL_ERROR: a mistake of ours.
        if (type === 7) expect(payload.readUInt32BE(4)).not.toBe(2);
      });
      reader.add(Buffer.concat(socket.written));
    }),
    { numRuns: RUNS },
  );
});

propertyTest(
  'header fields that were changed on their way end in an error, or in other fields',
  { quick: 100, full: RUNS, timeout: 3_600_000 },
  async (numRuns) => {
    const encoder = new HeaderEncoder();
    const block = Buffer.concat([
      encoder.encode({ ...REQUEST, long: 'x'.repeat(200) }),
      encoder.encode(REQUEST),
    ]);
    await fc.assert(
      fc.property(fc.nat(block.length - 1), fc.nat(255), fc.nat(block.length), (position, byte, end) => {
        const changed = Buffer.from(block.subarray(0, end));
        if (position < end) changed[position] = byte;
        try {
          expect(new HeaderDecoder().decode(changed).bytes).toBeLessThanOrEqual(65_536);
        } catch (error) {
          expect(error).toMatchObject({ name: 'ConnectionError' });
        }
      }),
      { numRuns },
    );
  },
);
