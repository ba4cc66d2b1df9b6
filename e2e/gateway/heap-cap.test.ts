// However a peer cuts its bytes, readers take memory in proportion to them, and all requests together a bounded amount.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { frame, PREFACE } from '@grevy/test-support/network/raw-frames';
import {
  ACK,
  DATA,
  END_HEADERS,
  FILLER,
  headerBlock,
  HEADERS,
  MEGABYTE,
  messagePrefix,
  received,
  repeated,
  sendFrames,
  SETTINGS,
  startCapped,
} from './capped-process.js';

// A process with a small heap collects garbage most of the time, which a busy machine makes many times slower.
vi.setConfig({ testTimeout: 600_000 });

const HELLO = Buffer.concat([frame(SETTINGS, 0, 0), frame(SETTINGS, ACK, 0)]);
const COMPLETE_JOB = '/gateway_protocol.Gateway/CompleteJob';

function open(port: number): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  return socket;
}

function givenServer(http2: string) {
  let ports: Record<string, number>;
  let capped: ReturnType<typeof startCapped>;
  beforeAll(async () => {
    capped = startCapped('server', http2);
    ports = await capped.started;
  });
  afterAll(() => capped.stop());
  return {
    port: (name: string) => ports[name] ?? 0,
    /** By how many megabytes its memory grows while this is done. */
    async growthDuring(action: () => Promise<unknown>): Promise<number> {
      const before = await capped.memory();
      await action();
      return (await capped.memory()) - before;
    },
  };
}

describe.each(['own', 'platform'])('a gateway on HTTP/2 %s', (http2) => {
  const server = givenServer(http2);
  const streamIds = (count: number) => Array.from({ length: count }, (_, index) => 2 * index + 1);
  const call = (id: number, more = {}) => {
    const fields = { ':method': 'POST', ':scheme': 'http', ':authority': 'a', ':path': COMPLETE_JOB };
    return frame(
      HEADERS,
      END_HEADERS,
      id,
      headerBlock({ ...fields, 'content-type': 'application/grpc', ...more }),
    );
  };
  const connection = async () => {
    const socket = open(server.port('grpc'));
    await sendFrames(socket, PREFACE, HELLO);
    return socket;
  };

  it('holds a request in frames of one byte in one buffer', async () => {
    const socket = await connection();
    const begin = [call(1), frame(DATA, 0, 1, messagePrefix(4_000_000))];

    const growth = await server.growthDuring(() =>
      sendFrames(socket, ...begin, repeated(frame(DATA, 0, 1, '78'), 60_000)),
    );

    expect(growth).toBeLessThan(2);
  });

  it('keeps neither the read buffers in which requests began nor room for their announced length', async () => {
    const socket = await connection();
    const begun = streamIds(500).flatMap((id) => [
      call(id),
      frame(DATA, 0, id, messagePrefix(4_000_000)),
      FILLER,
    ]);

    expect(await server.growthDuring(() => sendFrames(socket, ...begun))).toBeLessThan(5);
  });

  it('bounds calls without a body over all connections, and goes on serving others', async () => {
    const large = Object.fromEntries(streamIds(45).map((id) => [`x-${id}`, 'x'.repeat(120)]));
    const calls = Buffer.concat(streamIds(2_000).map((id) => call(id, large)));
    const client = new GrevyClient({
      address: `127.0.0.1:${server.port('grpc')}`,
      tls: false,
      requestTimeoutMs: 600_000,
    });
    onTestFinished(() => client.close());

    const growth = await server.growthDuring(async () => {
      for (let count = 0; count < 5; count++) await sendFrames(await connection(), calls);
    });

    expect(growth).toBeLessThan(50);
    expect(await client.topology()).toMatchObject({ clusterSize: 1 });
  });
});

describe('the HTTP ports', () => {
  const server = givenServer('own');
  const head = (path: string, fields: string) =>
    `POST ${path} HTTP/1.1\r\nhost: localhost\r\n${fields}\r\n\r\n`;
  const oneByteChunks = (count: number) => repeated(Buffer.from('1\r\n \r\n'), count);

  it('read a body of /v2 in chunks of one byte', async () => {
    const socket = open(server.port('rest'));

    socket.write(head('/v2/signals/broadcast', 'transfer-encoding: chunked'));
    socket.write(oneByteChunks(MEGABYTE));
    socket.write('12\r\n{"signalName":"a"}\r\n0\r\n\r\n');

    await expect(received(socket, 'HTTP/1.1 200')).resolves.toBeUndefined();
  });

  it('reject an upload of 120,000 empty parts', async () => {
    const socket = open(server.port('rest'));
    const body = `${'--b\r\ncontent-disposition:\r\n\r\n\r\n'.repeat(120_000)}--b--\r\n`;

    socket.write(
      head(
        '/v2/deployments',
        `content-type: multipart/form-data; boundary=b\r\ncontent-length: ${body.length}`,
      ),
    );
    socket.write(body);

    await expect(received(socket, 'MAX_UPLOAD_PARTS')).resolves.toBeUndefined();
  });

  it('read bodies for the management port in chunks of one byte, on many connections at once', async () => {
    const sockets = Array.from({ length: 12 }, () => open(server.port('management')));

    for (const socket of sockets) {
      socket.write(head('/actuator/rebalance', 'transfer-encoding: chunked'));
      socket.write(oneByteChunks(64_000));
    }
    for (const socket of sockets) socket.write('1\r\n!\r\n0\r\n\r\n');

    await expect(
      Promise.all(sockets.map((socket) => received(socket, 'not valid JSON'))),
    ).resolves.toHaveLength(12);
  });

  it('close a connection that asks for thousands of responses at once', async () => {
    const socket = open(server.port('management'));

    socket.resume().write('GET /actuator/prometheus HTTP/1.1\r\nhost: localhost\r\n\r\n'.repeat(1_000));
    await new Promise((resolve) => socket.once('close', resolve));

    expect((await fetch(`http://127.0.0.1:${server.port('management')}/ready`)).status).toBe(204);
  });
});

it.each(['own', 'platform'])(
  'a client on HTTP/2 %s holds responses in frames of one byte in one buffer, also while it does not read',
  async (http2) => {
    const gateway = createServer().listen(0, '127.0.0.1');
    await once(gateway, 'listening');
    const client = startCapped('client', http2, `127.0.0.1:${(gateway.address() as AddressInfo).port}`);
    const [socket] = await once(gateway, 'connection');
    onTestFinished(() => void (socket.destroy(), client.stop(), gateway.close()));
    // Both calls have been sent when the second one has ended its request.
    const called = received(socket, Buffer.of(DATA, 1, 0, 0, 0, 3));
    socket.write(HELLO);
    await called;
    const response = headerBlock({ ':status': '200', 'content-type': 'application/grpc' });
    const twoJobs = Buffer.concat([messagePrefix(0), messagePrefix(0)]);
    socket.write(Buffer.concat([1, 3].map((id) => frame(HEADERS, END_HEADERS, id, response))));
    socket.write(frame(DATA, 0, 3, twoJobs));
    await client.started;
    const before = await client.memory();

    for (const id of [1, 3]) {
      const byte = frame(DATA, 0, id, '78');
      const spread = repeated(Buffer.concat([byte, FILLER]), 200);
      await sendFrames(socket, frame(DATA, 0, id, messagePrefix(4_000_000)), spread, repeated(byte, 30_000));
    }

    expect((await client.memory()) - before).toBeLessThan(2);
  },
);
