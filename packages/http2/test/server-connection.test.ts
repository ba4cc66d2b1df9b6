// Our server against the platform's client.
import { once } from 'node:events';
import { connect, type ClientHttp2Session, type OutgoingHttpHeaders } from 'node:http2';
import { createServer, type AddressInfo, type Server } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { ServerConnection, type ServerStream } from '../src/index.js';

let server: Server;
let session: ClientHttp2Session;
let connections: ServerConnection[];

afterEach(() => {
  session.destroy();
  server.close();
});

async function open(onStream: (stream: ServerStream) => void, options = {}): Promise<void> {
  connections = [];
  server = createServer((socket) => {
    connections.push(new ServerConnection(socket, { maxStreams: 1_000, onStream }));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, options);
  session.on('error', () => undefined);
}

/** Sends back what it gets, piece by piece, as quickly as the client reads. */
function echo(stream: ServerStream): void {
  stream.respond({ ':status': '200', 'x-path': stream.requestHeaders[':path'] ?? '' });
  stream.receiver = {
    data: (chunk) => {
      stream.pause();
      stream.write(chunk, () => stream.resume());
    },
    requestEnded: () => stream.finish({ 'grpc-status': '0' }),
    closed: () => undefined,
  };
}

interface Answer {
  readonly headers: unknown;
  readonly trailers: unknown;
  readonly body: Buffer;
  readonly code: number | undefined;
}

function send(body: Buffer, headers: OutgoingHttpHeaders = {}): Promise<Answer> {
  return new Promise((resolve) => {
    const stream = session.request({ ':method': 'POST', ':path': '/echo', ...headers });
    const chunks: Buffer[] = [];
    let first: unknown;
    let last: unknown;
    stream.on('response', (fields) => (first = { ...fields }));
    stream.on('trailers', (fields) => (last = { ...fields }));
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    stream.on('error', () => undefined);
    stream.on('close', () =>
      resolve({ headers: first, trailers: last, body: Buffer.concat(chunks), code: stream.rstCode }),
    );
    stream.end(body);
  });
}

describe('a server', () => {
  propertyTest('answers requests of any size, many at once', { quick: 2, full: 20 }, async (numRuns) => {
    await open(echo, { settings: { initialWindowSize: 3_000, headerTableSize: 200 } });
    const sizes = fc.array(fc.oneof(fc.nat(100), fc.nat(200_000)), { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(sizes, async (of) => {
        const bodies = of.map((size, index) => Buffer.alloc(size, `${index}.`));
        const answers = await Promise.all(
          bodies.map((body, index) =>
            send(body, { ':path': `/${index}`, 'x-many': 'x'.repeat(index * 1_500) }),
          ),
        );
        for (const [index, { headers, trailers, body, code }] of answers.entries()) {
          expect(headers).toMatchObject({ ':status': 200, 'x-path': `/${index}` });
          expect(trailers).toMatchObject({ 'grpc-status': '0' });
          expect(body.equals(bodies[index] ?? Buffer.alloc(0))).toBe(true);
          expect(code).toBe(0);
        }
      }),
      { numRuns },
    );
  });

  it('keeps what a client does not read, and does not gather it', { tags: 'long' }, async () => {
    let taken = 0;
    await open((stream) => {
      stream.respond({ ':status': '200' });
      for (let i = 0; i < 1_000; i += 1) stream.write(Buffer.alloc(10_000), () => (taken += 1));
    });
    const stream = session.request({ ':path': '/' }).pause();
    await once(stream, 'response');
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect(taken).toBeLessThan(10);
  });

  it('hears of a client that has enough, and of one that is gone', { tags: 'long' }, async () => {
    const ends: unknown[] = [];
    await open((stream) => {
      stream.respond({ ':status': '200' });
      stream.write(Buffer.from('x'));
      stream.receiver = {
        data: () => undefined,
        requestEnded: () => undefined,
        closed: (end) => ends.push(end),
      };
    });
    const first = session.request({ ':path': '/' });
    const second = session.request({ ':path': '/' });
    await Promise.all([once(first, 'response'), once(second, 'response')]);
    first.close(8);
    await expect.poll(() => ends).toMatchObject([{ errorCode: 8, isConnectionLost: false }]);
    session.destroy();
    await expect.poll(() => ends).toMatchObject([{}, { isConnectionLost: true }]);
  });

  it('that is closed answers what it has, and refuses what comes later', async () => {
    const asked: ServerStream[] = [];
    await open((stream) => asked.push(stream));
    const first = send(Buffer.alloc(0));
    await expect.poll(() => asked).toHaveLength(1);
    const left = once(session, 'goaway');
    connections[0]?.close();
    expect((await left).slice(0, 2)).toEqual([0, 1]);
    asked[0]?.respond({ ':status': '200' });
    asked[0]?.finish({ 'grpc-status': '0' });
    expect(await first).toMatchObject({ trailers: { 'grpc-status': '0' }, code: 0 });
    await once(session, 'close');
  });
});
