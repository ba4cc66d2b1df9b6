// The server against programs of others: the suite h2spec, and the clients of curl and nghttp2.
import { spawnSync, execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ServerConnection } from '../../packages/http2/src/index.js';

const run = promisify(execFile);

/** Undefined, with a note, if this machine does not have it. */
function program(variable: string, name: string): string | undefined {
  const path = process.env[variable] ?? name;
  if (spawnSync(path, ['--version']).status === 0) return path;
  console.warn(`Left out: ${name} is neither on the PATH nor named by ${variable}`);
  return undefined;
}

const H2SPEC = program('GREVY_H2SPEC', 'h2spec');
const NGHTTP = program('GREVY_NGHTTP', 'nghttp');
const H2LOAD = program('GREVY_H2LOAD', 'h2load');
const CURL = program('GREVY_CURL', 'curl');

let server: Server;
let port: string;

beforeAll(async () => {
  server = createServer((socket) => {
    new ServerConnection(socket, {
      maxStreams: 100,
      onStream: (stream) => {
        const chunks: Buffer[] = [];
        stream.receiver = {
          data: (chunk) => chunks.push(chunk),
          requestEnded: () => {
            stream.respond({ ':status': '200', 'content-type': 'text/plain' });
            stream.write(chunks.length === 0 ? Buffer.from('hello') : Buffer.concat(chunks));
            stream.finish({ 'grpc-status': '0' });
          },
          closed: () => undefined,
        };
      },
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  port = String((server.address() as AddressInfo).port);
});
afterAll(() => {
  server.close();
});

describe('the server', () => {
  it.skipIf(H2SPEC === undefined)('passes h2spec, the suite of RFC 9113 and RFC 7541', async () => {
    const { stdout } = await run(H2SPEC ?? '', ['-h', '127.0.0.1', '-p', port, '-o', '10']);
    expect(stdout).toMatch(/\b0 skipped, 0 failed/);
  });

  it.skipIf(CURL === undefined)('answers curl', async () => {
    const body = 'x'.repeat(100_000);
    const { stdout } = await run(CURL ?? '', [
      '--silent',
      '--http2-prior-knowledge',
      '--data',
      body,
      `http://127.0.0.1:${port}/`,
    ]);
    expect(stdout).toBe(body);
  });

  it.skipIf(NGHTTP === undefined)("answers nghttp2's client", async () => {
    const { stdout } = await run(NGHTTP ?? '', ['--verbose', `http://127.0.0.1:${port}/`]);
    expect(stdout).toContain('grpc-status: 0');
  });

  it.skipIf(H2LOAD === undefined)("serves nghttp2's load", async () => {
    const args = [
      '--requests=5000',
      '--clients=10',
      '--max-concurrent-streams=100',
      `http://127.0.0.1:${port}/`,
    ];
    const { stdout } = await run(H2LOAD ?? '', args);
    expect(stdout).toContain('5000 succeeded, 0 failed, 0 errored, 0 timeout');
  });
});
