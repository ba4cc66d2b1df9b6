// Whatever a server sends, the client ends its requests and says why it leaves.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { ClientConnection, type StreamEnd } from '../src/index.js';
import { frame } from '@grevy/test-support/network/raw-frames';

const SETTINGS = frame(4, 0, 0);
const HEADERS = { ':method': 'POST', ':scheme': 'http', ':path': '/', ':authority': 'test' };
const STATUS_200 = '88';

let server: Server;
let accepted: Socket[];

beforeEach(async () => {
  accepted = [];
  server = createServer((socket) => {
    socket.on('error', () => undefined);
    accepted.push(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterEach(() => {
  for (const socket of accepted) socket.destroy();
  server.close();
});

/** Sends one request to a server that answers with these bytes. */
async function answeredWith(
  ...frames: readonly Buffer[]
): Promise<{ end: StreamEnd; goaway: number | undefined }> {
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  while (accepted.length === 0) await new Promise((resolve) => setTimeout(resolve, 1));
  const peer = accepted.pop();
  const received: Buffer[] = [];
  peer?.on('data', (chunk: Buffer) => received.push(chunk));
  peer?.write(SETTINGS);
  const connection = await ClientConnection.open(socket);
  const end = await new Promise<StreamEnd>((resolve) => {
    connection.request(HEADERS, Buffer.from('a'), {
      headers: () => undefined,
      data: () => undefined,
      trailers: () => undefined,
      ended: resolve,
    });
    peer?.end(Buffer.concat(frames));
  });
  if (!socket.closed) await once(socket, 'close');
  if (peer?.readableEnded === false && !peer.destroyed) await once(peer, 'close');
  return { end, goaway: goawayCode(Buffer.concat(received)) };
}

function goawayCode(bytes: Buffer): number | undefined {
  for (let start = 24; start + 9 <= bytes.length;) {
    const length = bytes.readUIntBE(start, 3);
    if (bytes[start + 3] === 7) return bytes.readUInt32BE(start + 13);
    start += 9 + length;
  }
  return undefined;
}

describe('a server that breaks the protocol is left with the reason', () => {
  it.each([
    ['data before headers', 1, [frame(0, 0, 1, '00')]],
    ['data of no stream', 1, [frame(0, 0, 0, '00')]],
    ['headers of a stream that nobody has opened', 1, [frame(1, 5, 3, STATUS_200)]],
    ['headers that are no header fields', 9, [frame(1, 5, 1, 'ff')]],
    ['another frame between headers', 1, [frame(1, 0, 1, STATUS_200), SETTINGS]],
    ['headers that go on without a beginning', 1, [frame(9, 4, 1, STATUS_200)]],
    ['a pushed stream', 1, [frame(5, 4, 1, '00000002 88')]],
    ['more padding than bytes', 1, [frame(1, 4, 1, STATUS_200), frame(0, 8, 1, '0500')]],
    ['a window that grows by nothing', 1, [frame(8, 0, 0, '00000000')]],
    ['a window that grows beyond 31 bits', 3, [frame(8, 0, 0, '7fffffff')]],
    ['settings of a wrong size', 6, [frame(4, 0, 0, '00')]],
    ['settings that allow pushes', 1, [frame(4, 0, 0, '0002 00000001')]],
    ['a ping of a wrong size', 6, [frame(6, 0, 0, '00')]],
    ['a frame that is too large', 6, [Buffer.from('004001000000000001', 'hex')]],
    ['a window beyond 31 bits in settings', 3, [frame(4, 0, 0, '0004 80000000')]],
  ])('%s', async (_what, code, frames) => {
    const { end, goaway } = await answeredWith(...frames);
    expect(end.isConnectionLost).toBe(true);
    expect(goaway).toBe(code);
  });

  it.each([
    ['pings', frame(6, 0, 0, '0000000000000000')],
    ['settings', SETTINGS],
    ['empty data', frame(0, 0, 1)],
    ['frames of unknown types', frame(77, 0, 0)],
    ['headers that never end', frame(9, 0, 1)],
  ])('a flood of %s', async (_what, flood) => {
    const begin = flood[3] === 9 ? frame(1, 0, 1, STATUS_200) : frame(1, 4, 1, STATUS_200);
    const { end, goaway } = await answeredWith(begin, ...Array.from({ length: 11_000 }, () => flood));
    expect(end.isConnectionLost).toBe(true);
    expect(goaway).toBe(11);
  });
});

it('what a server may say without meaning anything is ignored', async () => {
  const { end } = await answeredWith(
    frame(2, 0, 1, '0000000010'),
    frame(99, 255, 1, 'abcdef'),
    frame(1, 4, 1, '08 03 313030'), // :status 100
    frame(1, 0x2c, 1, '02 0000000010 88 0000'),
    frame(8, 0, 1, '00000010'),
    frame(0, 9, 1, '02 61 0000'),
    frame(3, 0, 1, '00000000'),
  );
  expect(end).toEqual({ errorCode: 0, isConnectionLost: false });
});

propertyTest('any bytes end the request, cut in any way', { quick: 30, full: 300 }, async (numRuns) => {
  const type = fc.integer({ min: 0, max: 10 });
  const part = fc.record({
    type,
    flags: fc.nat(255),
    streamId: fc.constantFrom(0, 1, 1, 1, 2, 3),
    payload: fc.uint8Array({ maxLength: 40 }),
  });
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 12 }), async (frames) => {
      const { end } = await answeredWith(
        ...frames.map(({ type: of, flags, streamId, payload }) => frame(of, flags, streamId, payload)),
      );
      expect(end).toBeDefined();
    }),
    { numRuns },
  );
});
