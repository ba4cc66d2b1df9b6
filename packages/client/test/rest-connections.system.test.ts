// Shared connections to the REST API, with real certificates and in a program of its own (ADR 44).
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { expect, it, onTestFinished } from 'vitest';
import { GrevyClient } from '../src/grevy-client.js';

async function givenTlsServer() {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-rest-connections-'));
  const [own, other] = ['own', 'other'].map((name) => {
    const keys = makeCertificate(join(directory, name), { host: 'IP:127.0.0.1' });
    const caCertificateFile = join(directory, `${name}.pem`);
    writeFileSync(caCertificateFile, keys.cert);
    return { keys, caCertificateFile };
  });
  const seen = { handshakes: 0 };
  const server = createServer(own.keys, (_, response) => response.end('{}')).listen(0, '127.0.0.1');
  server.on('secureConnection', () => (seen.handshakes += 1));
  await once(server, 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(directory, { recursive: true });
  });
  const [trusting, distrusting] = [own, other].map(({ caCertificateFile }) => ({
    restAddress: `https://127.0.0.1:${server.address().port}`,
    tls: true,
    caCertificateFile,
    retry: false,
  }));
  return { seen, trusting, distrusting };
}

it.skipIf(!hasOpenssl)(
  'searches share one handshake, but not with a client that trusts another CA',
  async () => {
    const { seen, trusting, distrusting } = await givenTlsServer();
    const [client, other] = [new GrevyClient(trusting), new GrevyClient(distrusting)];
    onTestFinished(() => Promise.all([client.close(), other.close()]));
    for (let round = 0; round < 10; round += 1) await client.userTasks.search();
    expect(seen.handshakes).toBe(1);
    await expect(other.userTasks.search()).rejects.toThrow(/certificate/);
  },
);

it.skipIf(!hasOpenssl)(
  'an idle connection does not keep a program alive that never closes its client',
  async () => {
    const { trusting } = await givenTlsServer();
    const program = `
    const { GrevyClient } = await import('@grevy/client');
    const { subscribe } = await import('node:diagnostics_channel');
    let socket;
    subscribe('http.client.response.finish', ({ request }) => (socket = request.socket));
    await new GrevyClient(${JSON.stringify(trusting)}).userTasks.search();
    process.on('exit', () => console.log(socket.destroyed ? 'closed' : 'open'));`;
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program]);
    expect(stdout.trim()).toBe('open');
  },
);
