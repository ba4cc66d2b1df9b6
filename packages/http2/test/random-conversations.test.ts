// Frames by chance mostly end a connection at once. These conversations keep to the rules, with all that the rules allow, and
// so get far: requests that interleave, padding, header fields in several frames, windows that shrink and grow, resets.
// `npm run fuzz -- http2` goes on trying.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { FrameReader } from '../src/frame-reader.js';
import { ErrorCode, Flag, FrameType, Setting } from '../src/frames.js';
import { HeaderDecoder } from '../src/hpack/header-decoder.js';
import { HeaderEncoder } from '../src/hpack/header-encoder.js';
import { ServerConnection } from '../src/index.js';
import { DEFAULT_WINDOW_BYTES } from '../src/limits.js';
import { MemorySocket } from './memory-socket.js';
import { frame, PREFACE } from '@grevy/test-support/network/raw-frames';

/** A conversation has as many frames as ten cases of `fuzz.test.ts`. */
const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 1_000) / 10;
const ENOUGH_WINDOW_BYTES = 2 ** 24;

const which = fc.nat(7);
const padding = fc.option(fc.nat(255), { nil: undefined });
const step = fc.oneof(
  fc.record({ kind: fc.constant('request'), note: fc.nat(30), cut: fc.nat(60), padding }),
  fc.record({ kind: fc.constant('data'), which, bytes: fc.oneof(fc.nat(50), fc.nat(16_000)), padding }),
  fc.record({ kind: fc.constantFrom('end', 'reset', 'ping'), which }),
  fc.record({
    kind: fc.constantFrom('stream window', 'window'),
    which,
    bytes: fc.integer({ min: 1, max: 20_000 }),
  }),
  fc.record({ kind: fc.constantFrom('first window', 'table'), bytes: fc.oneof(fc.nat(100), fc.nat(70_000)) }),
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
const steps = fc.array(step, { maxLength: 60, size: 'max' });
const pieceBytes = fc.oneof(fc.integer({ min: 50, max: 300 }), fc.integer({ min: 300, max: 70_000 }));

interface Call {
  readonly id: number;
  readonly note: string;
  readonly sent: Buffer[];
  readonly answer: Buffer[];
  readonly fields: Record<string, string>;
  state: 'open' | 'ended' | 'reset';
  /** What the server may still send of it. */
  window: number;
}

/** Makes the frames of a client, and keeps the books on what the server may send. */
class Client {
  readonly calls: Call[] = [];
  readonly #encoder = new HeaderEncoder();
  readonly #decoder = new HeaderDecoder();
  readonly #reader = new FrameReader((type, _flags, id, payload) => this.#hear(type, id, payload));
  #window = DEFAULT_WINDOW_BYTES;
  #firstWindow = DEFAULT_WINDOW_BYTES;

  say(step: Step): Buffer[] {
    const open = this.calls.filter(({ state }) => state === 'open');
    const call = 'which' in step ? open[step.which % open.length] : undefined;
    switch (step.kind) {
      case 'request':
        return this.#request(`note ${'x'.repeat(step.note * 20)}.`, step.cut, step.padding);
      case 'ping':
        return [frame(FrameType.PING, 0, 0, Buffer.alloc(8))];
      case 'window':
        this.#window += step.bytes;
        return [frame(FrameType.WINDOW_UPDATE, 0, 0, uint32(step.bytes))];
      case 'first window':
        for (const each of this.calls) each.window += step.bytes - this.#firstWindow;
        this.#firstWindow = step.bytes;
        return [setting(Setting.INITIAL_WINDOW_SIZE, step.bytes)];
      case 'table':
        return [setting(Setting.HEADER_TABLE_SIZE, step.bytes)];
    }
    if (call === undefined) return [];
    switch (step.kind) {
      case 'data': {
        const data = Buffer.alloc(step.bytes, `${call.id}/${call.sent.length} `);
        call.sent.push(data);
        return [padded(FrameType.DATA, 0, call.id, data, step.padding)];
      }
      case 'stream window':
        call.window += step.bytes;
        return [frame(FrameType.WINDOW_UPDATE, 0, call.id, uint32(step.bytes))];
      case 'end':
        call.state = 'ended';
        return [frame(FrameType.DATA, Flag.END_STREAM, call.id)];
      case 'reset':
        call.state = 'reset';
        return [frame(FrameType.RST_STREAM, 0, call.id, uint32(ErrorCode.CANCEL))];
    }
  }

  /** What lets every answer come whole. */
  get lastSteps(): Step[] {
    return [
      ...this.calls.map((): Step => ({ kind: 'end', which: 0 })),
      { kind: 'window', which: 0, bytes: ENOUGH_WINDOW_BYTES },
      { kind: 'first window', bytes: ENOUGH_WINDOW_BYTES },
    ];
  }

  hear(written: readonly Buffer[]): void {
    this.#reader.add(Buffer.concat(written));
  }

  #request(note: string, cut: number, padding: number | undefined): Buffer[] {
    const id = this.calls.length * 2 + 1;
    this.calls.push({ id, note, sent: [], answer: [], fields: {}, state: 'open', window: this.#firstWindow });
    const block = this.#encoder.encode({ ':method': 'POST', ':scheme': 'http', ':path': '/echo', note });
    if (cut >= block.length) return [padded(FrameType.HEADERS, Flag.END_HEADERS, id, block, padding)];
    return [
      padded(FrameType.HEADERS, 0, id, block.subarray(0, cut), padding),
      frame(FrameType.CONTINUATION, Flag.END_HEADERS, id, block.subarray(cut)),
    ];
  }

  #hear(type: number, id: number, payload: Buffer): void {
    if (type === FrameType.GOAWAY || type === FrameType.RST_STREAM) {
      throw new Error(`The server refuses what is allowed: ${payload.toString('latin1')}`);
    }
    const call = this.calls[(id - 1) / 2];
    if (call === undefined) return;
    if (type === FrameType.HEADERS) Object.assign(call.fields, this.#decoder.decode(payload).byName);
    if (type !== FrameType.DATA || payload.length === 0) return;
    call.answer.push(Buffer.from(payload));
    call.window -= payload.length;
    this.#window -= payload.length;
    expect(Math.min(call.window, this.#window)).toBeGreaterThanOrEqual(0);
  }
}

/** A server that answers each request with its note and its body. */
function echoing(socket: MemorySocket): { open: number } {
  const streams = { open: 0 };
  new ServerConnection(socket.asSocket, {
    maxStreams: 100,
    onStream: (stream) => {
      streams.open += 1;
      stream.respond({ ':status': '200', note: stream.requestHeaders['note'] ?? '' });
      stream.receiver = {
        data: (chunk) => stream.write(Buffer.from(chunk)),
        requestEnded: () => stream.finish({ 'grpc-status': '0' }),
        closed: () => (streams.open -= 1),
      };
    },
  });
  return streams;
}

const GREETING = Buffer.concat([PREFACE, frame(FrameType.SETTINGS, 0, 0)]);

propertyTest(
  'a client that keeps to the rules gets every answer whole, and within its windows',
  { quick: 10, full: RUNS, timeout: 3_600_000 },
  async (numRuns) => {
    await fc.assert(
      fc.property(steps, pieceBytes, async (steps, piece) => {
        const socket = new MemorySocket();
        const streams = echoing(socket);
        const client = new Client();
        const take = async (each: Step) => {
          await socket.bring(Buffer.concat(client.say(each)), piece);
          client.hear(socket.written.splice(0));
        };
        await socket.bring(GREETING, piece);
        for (const each of steps) await take(each);
        for (const each of client.lastSteps) await take(each);

        for (const { state, note, fields, sent, answer } of client.calls) {
          if (state === 'reset') continue;
          expect(fields).toEqual({ ':status': '200', note, 'grpc-status': '0' });
          expect(Buffer.concat(answer).equals(Buffer.concat(sent))).toBe(true);
        }
        expect(streams.open).toBe(0);
        await socket.hangUp();
      }),
      { numRuns },
    );
  },
);

it(
  'a conversation with changed bytes never meets a mistake of the server, and leaves no stream open',
  { tags: 'long', timeout: 3_600_000 },
  async () => {
    // Lengths, types, flags, ids and header fields all stand at the beginning of a frame.
    const change = fc.record({ inFrame: fc.nat(), at: fc.nat(30), byte: fc.nat(255) });
    await fc.assert(
      fc.property(
        steps,
        fc.array(change, { minLength: 1, maxLength: 3 }),
        pieceBytes,
        async (steps, changes, piece) => {
          const socket = new MemorySocket();
          const streams = echoing(socket);
          const client = new Client();
          const frames = steps.flatMap((each) => client.say(each));
          for (const { inFrame, at, byte } of changes) {
            const changed = frames[inFrame % frames.length];
            changed?.writeUInt8(byte, at % changed.length);
          }
          await socket.bring(Buffer.concat([GREETING, ...frames]), piece);
          await socket.hangUp();

          expect(streams.open).toBe(0);
          new FrameReader((type, _flags, _id, payload) => {
            if (type === FrameType.GOAWAY) expect(payload.readUInt32BE(4)).not.toBe(ErrorCode.INTERNAL_ERROR);
          }).add(Buffer.concat(socket.written));
        },
      ),
      { numRuns: RUNS * 3 },
    );
  },
);

function padded(type: number, flags: number, id: number, bytes: Buffer, padding: number | undefined): Buffer {
  if (padding === undefined) return frame(type, flags, id, bytes);
  return frame(
    type,
    flags | Flag.PADDED,
    id,
    Buffer.concat([Buffer.of(padding), bytes, Buffer.alloc(padding)]),
  );
}

function setting(name: number, value: number): Buffer {
  return frame(FrameType.SETTINGS, 0, 0, Buffer.concat([Buffer.of(0, name), uint32(value)]));
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
