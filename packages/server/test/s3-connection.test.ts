// What the S3 store does when its server or the connection fails. A mock server plays the faults.
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { expect, it, onTestFinished } from 'vitest';
import { S3BackupStore } from '../src/backup/s3-backup-store.js';
import { S3_PART_BYTES } from '../src/limits.js';

async function storeAt(
  respond: (response: ServerResponse, request: IncomingMessage, count: number) => unknown,
  silenceTimeoutMs = 500,
) {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    respond(response, request.resume(), requests.push(`${request.method} ${request.url}`));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const settings = {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    bucketName: 'b',
    region: 'us-east-1',
    accessKey: 'tester',
    secretKey: 'secret',
    basePath: "o'hara",
    hasPathStyle: true,
    timeoutMs: 180_000,
    silenceTimeoutMs,
  };
  return { store: new S3BackupStore(settings, SYSTEM_RUNTIME), requests };
}

it.each([
  ['stays silent', () => undefined],
  ['falls silent in the middle of a response', (response: ServerResponse) => response.write('<List')],
  ['resets the connection', (response: ServerResponse) => response.destroy()],
  ['answers 503', (response: ServerResponse) => response.writeHead(503).end()],
])('retries when the server %s', async (_, fail) => {
  const { store } = await storeAt((response, _request, count) =>
    count === 1 ? fail(response) : response.end('<Key>o&#39;hara/1/7/0/log</Key>'),
  );
  expect(await store.list('1')).toEqual(['1/7/0/log']);
});

it('ends a download that falls silent, with the reason', async () => {
  const { store } = await storeAt((response) => response.write('the beginning'));
  await expect(text(store.read('1/7/0/log'))).rejects.toThrow('silent for 500 ms');
});

it('aborts an upload in parts that fails, and does not retry what is forbidden', async () => {
  const { store, requests } = await storeAt(
    (response, request) =>
      request.on('end', () =>
        request.method === 'PUT'
          ? response.writeHead(403).end('<Message>No</Message>')
          : response.end('<UploadId>u</UploadId>'),
      ),
    20_000,
  );
  const parts = async function* () {
    yield* [Buffer.alloc(S3_PART_BYTES), Buffer.alloc(1)];
  };
  await expect(store.write('log', parts())).rejects.toThrow('with 403: No');
  expect(requests.map((request) => request.replace(/\/.*\?/, ''))).toEqual([
    'POST uploads=',
    'PUT partNumber=1&uploadId=u',
    'DELETE uploadId=u',
  ]);
});
