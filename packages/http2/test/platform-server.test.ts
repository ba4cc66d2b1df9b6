// Our client against the platform's server.
import { once } from 'node:events';
import { createServer, type Http2Server, type ServerHttp2Stream, type ServerOptions } from 'node:http2';
import { connect, type AddressInfo } from 'node:net';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { ClientConnection, type HeaderFields, type StreamEnd } from '../src/index.js';

let server: Http2Server;
let connection: ClientConnection;
afterEach(() => {
  connection.destroy();
  server.close();
});

async function open(serve: (stream: ServerHttp2Stream) => void, options: ServerOptions = {}): Promise<void> {
  server = createServer(options);
  server.on('stream', (stream) => {
    stream.on('error', () => undefined);
    serve(stream);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  connection = await ClientConnection.open(socket);
}

interface Answer {
  readonly headers: HeaderFields;
  readonly body: Buffer;
  readonly trailers: HeaderFields | undefined;
  readonly end: StreamEnd;
}

const HEADERS = { ':method': 'POST', ':scheme': 'http', ':path': '/echo', ':authority': 'test' };

function send(body: Buffer, headers: Readonly<Record<string, string>> = HEADERS): Promise<Answer> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let first: HeaderFields = {};
    let last: HeaderFields | undefined;
    connection.request(headers, body, {
      headers: (_status, fields) => (first = fields),
      data: (chunk) => chunks.push(chunk),
      trailers: (fields) => (last = fields),
      ended: (end) => resolve({ headers: first, body: Buffer.concat(chunks), trailers: last, end }),
    });
  });
}

function echo(stream: ServerHttp2Stream): void {
  stream.respond({ ':status': 200, 'x-long': 'y'.repeat(20_000) }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0', 'grpc-message': 'schön%' }));
  stream.pipe(stream);
}

describe('requests', () => {
  propertyTest(
    'and answers of any size arrive whole, many at once',
    { quick: 2, full: 20 },
    async (numRuns) => {
      await open(echo, {
        settings: { maxConcurrentStreams: 7, initialWindowSize: 5_000, headerTableSize: 100 },
      });
      const sizes = fc.array(fc.oneof(fc.nat(100), fc.nat(200_000)), { minLength: 1, maxLength: 20 });
      await fc.assert(
        fc.property(sizes, async (of) => {
          const bodies = of.map((size, index) => Buffer.alloc(size, `${index}.`));
          const answers = await Promise.all(bodies.map((body) => send(body)));
          for (const [index, { headers, body, trailers, end }] of answers.entries()) {
            expect(headers[':status']).toBe('200');
            expect(headers['x-long']).toHaveLength(20_000);
            expect(body.equals(bodies[index] ?? Buffer.alloc(0))).toBe(true);
            expect(trailers?.['grpc-status']).toBe('0');
            expect(end).toEqual({ errorCode: 0, isConnectionLost: false });
          }
        }),
        { numRuns },
      );
    },
  );

  it('have the header fields that were given', async () => {
    let seen: unknown;
    await open((stream) => stream.respond({ ':status': 204 }, { endStream: true }));
    server.on('stream', (_stream, headers) => (seen = { ...headers }));
    for (let i = 0; i < 3; i += 1) {
      const headers = { authorization: `Bearer ${'t'.repeat(300)}`, traceparent: `00-${i}`, ...HEADERS };
      await send(Buffer.alloc(0), headers);
      expect(seen).toMatchObject(headers);
    }
  });
});

describe('a stream', () => {
  it('that is not read stops its sender, and no other stream', { tags: 'long' }, async () => {
    let sent = 0;
    await open((stream) => {
      if (stream.id !== 1) return echo(stream);
      stream.respond({ ':status': 200 });
      const write = (): void => {
        sent += 1_000;
        if (sent < 5_000_000) stream.write(Buffer.alloc(1_000), write);
        else stream.end();
      };
      write();
    });
    let read = 0;
    const ended = new Promise<StreamEnd>((resolve) => {
      const stream = connection.request(HEADERS, Buffer.alloc(0), {
        headers: () => stream.pause(),
        data: (chunk) => (read += chunk.length),
        trailers: () => undefined,
        ended: resolve,
      });
      void Promise.all(Array.from({ length: 50 }, () => send(Buffer.alloc(100_000)))).then(() => {
        expect(read).toBe(0);
        expect(sent).toBeLessThan(200_000);
        stream.resume();
      });
    });
    expect(await ended).toEqual({ errorCode: 0, isConnectionLost: false });
    expect(read).toBe(4_999_000);
  });

  it('is reset by whoever has enough, and tells both', async () => {
    let serverSaw: number | undefined;
    await open((stream) => {
      stream.respond({ ':status': 200 });
      stream.write('x');
      stream.on('close', () => (serverSaw = stream.rstCode));
    });
    const end = await new Promise<StreamEnd>((resolve) => {
      const stream = connection.request(HEADERS, Buffer.alloc(0), {
        headers: () => undefined,
        data: () => stream.cancel(),
        trailers: () => undefined,
        ended: resolve,
      });
    });
    expect(end.errorCode).toBe(8);
    await expect.poll(() => serverSaw).toBe(8);
  });

  it('that the server did not look at before it left is refused', async () => {
    await open((stream) => {
      stream.session?.goaway(0, 1);
      if (stream.id === 1) setTimeout(() => echo(stream), 20);
    });
    const [first, second] = await Promise.all([send(Buffer.from('a')), send(Buffer.from('b'))]);
    expect(first.end.errorCode).toBe(0);
    expect(second.end.errorCode).toBe(7);
    expect(connection.isOpen).toBe(false);
  });

  it('ends with its connection', async () => {
    await open((stream) => stream.session?.destroy());
    expect((await send(Buffer.from('a'))).end).toMatchObject({ isConnectionLost: true });
  });
});

it('pings are answered in both directions', async () => {
  await open(echo);
  await new Promise<void>((resolve) => connection.ping(resolve));
  const [session] = await Promise.all([
    once(server, 'session').then(([opened]) => opened as never),
    reopen(),
  ]);
  await new Promise((resolve) => (session as { ping(callback: unknown): void }).ping(resolve));
});

async function reopen(): Promise<void> {
  connection.destroy();
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  connection = await ClientConnection.open(socket);
}
