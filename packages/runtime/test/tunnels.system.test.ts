// HTTPS through a proxy. The proxy and the target run in another process, so that they can respond while this one is still busy.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { ConnectionPool, sendRequest } from '../src/outgoing/index.js';
import { Proxies } from '../src/outgoing/proxies.js';

const SERVERS = `
  const { KEY: key, CERT: cert } = process.env;
  const target = https.createServer({ key, cert }, (_, response) => response.end('ok')).listen(0, '127.0.0.1');
  const proxy = http.createServer().on('connect', (_, socket) => {
    const onward = net.connect(target.address().port, '127.0.0.1', () => {
      socket.write('HTTP/1.1 200 OK\\r\\n\\r\\n');
      socket.pipe(onward).pipe(socket);
    });
    for (const each of [socket, onward]) each.on('error', () => [socket, onward].map((one) => one.destroy()));
  });
  proxy.listen(0, '127.0.0.1', () => console.log(String(proxy.address().port)));`;

describe.skipIf(!hasOpenssl)('a tunnel', () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-tunnel-'));
  let servers, options;

  beforeAll(async () => {
    const { key, cert } = makeCertificate(join(directory, 'target'), { host: 'DNS:erp.test' });
    servers = spawn(process.execPath, ['-e', SERVERS], { env: { KEY: String(key), CERT: String(cert) } });
    const [port] = await once(servers.stdout, 'data');
    options = { tls: { ca: cert }, proxies: new Proxies({ HTTPS_PROXY: `127.0.0.1:${Number(port)}` }) };
  });
  afterAll(() => {
    servers.kill();
    rmSync(directory, { recursive: true });
  });

  function sender(idleMs: number) {
    const pool = new ConnectionPool({ ...options, idleMs });
    onTestFinished(() => pool.close());
    const request = { pool, timeoutMs: 20_000, maxResponseBytes: 1000 };
    return () => sendRequest(new URL('https://erp.test'), request).then(({ status }) => status, String);
  }

  test('loses no request, however fast the target begins its handshake', async () => {
    const send = sender(0);
    const outcomes = [];
    for (let count = 0; count < 100; count += 1) outcomes.push(await send());
    expect(outcomes).toEqual(Array(100).fill(200));
  });

  test('is used again, and does not keep the process alive while it is idle', async () => {
    const activeSockets = () => process.getActiveResourcesInfo().filter((name) => name === 'TCPSocketWrap');
    await expect.poll(activeSockets).toEqual([]);
    const send = sender(600_000);
    for (let count = 0; count < 2; count += 1) {
      expect(await send()).toBe(200);
      await expect.poll(activeSockets).toEqual([]);
    }
  });
});
