// The port of the API and the monitor with TLS. The certificates are made with openssl; without it the tests are skipped.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { request, type RequestOptions } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { send } from '@grevy/test-support/rest/rest-calls';

const hasOpenssl = spawnSync('openssl', ['version']).status === 0;
if (!hasOpenssl) console.log('Tests of TLS are skipped: there is no openssl to make certificates with');

describe.skipIf(!hasOpenssl)('with TLS, the port of the API', () => {
  let directory: string;
  let server: RunningServer;
  const file = (name: string): string => join(directory, name);

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'grevy-rest-tls-'));
    for (const name of ['server', 'client']) {
      const command = [
        ...['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', `/CN=${name}`],
        ...['-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1'],
        ...['-keyout', file(`${name}.key`), '-out', file(`${name}.pem`)],
      ];
      execFileSync('openssl', command, { stdio: 'ignore' });
    }
    server = await startServer(['--ephemeral'], settings());
  });
  afterAll(async () => {
    await server.stop();
    rmSync(directory, { recursive: true });
  });

  const settings = (): Record<string, string> => ({
    SERVER_SSL_ENABLED: 'true',
    SERVER_SSL_CERTIFICATE: `file:${file('server.pem')}`,
    SERVER_SSL_CERTIFICATE_PRIVATE_KEY: file('server.key'),
  });

  /** Status and body of a request by a client that trusts the server's certificate. */
  function get(
    { restAddress }: RunningServer,
    path: string,
    options: RequestOptions = {},
  ): Promise<readonly [number | undefined, string]> {
    return new Promise((resolve, reject) => {
      const trusting = { ca: readFileSync(file('server.pem')), ...options };
      const sent = request(`https://${restAddress}${path}`, trusting, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (part: string) => (text += part));
        response.on('end', () => resolve([response.statusCode, text]));
        response.on('error', reject);
      });
      sent.on('error', reject);
      sent.end();
    });
  }

  it('serves the API and the monitor encrypted, and says so in the log', async () => {
    expect(await get(server, '/v2/topology')).toMatchObject([200, expect.stringContaining('gatewayVersion')]);
    expect(await get(server, '/operate')).toMatchObject([200, expect.stringMatching(/<html/i)]);
    expect(server.output()).toContain(`API /v2 (HTTPS): ${server.restAddress}`);
    expect(server.output()).toMatch(/Monitor: https:\/\//);
    await expect(send(server, 'GET', '/topology')).rejects.toThrow();
  });

  it('answers the command line that trusts the certificate', async () => {
    const env = { ZEEBE_ADDRESS: server.address, ZEEBE_CA_CERTIFICATE_PATH: file('server.pem') };
    const shown = await run('grevy', ['processes', '--restAddress', `https://${server.restAddress}`], {
      env,
    });
    expect(shown).toEqual({ exitCode: 0, stdout: '', stderr: 'No processes.\n' });
  });

  it('given an authority for clients, then only those that it has signed get in', async () => {
    const closed = await startServer(['--ephemeral'], {
      ...settings(),
      SERVER_SSL_CLIENT_AUTH: 'need',
      SERVER_SSL_TRUST_CERTIFICATE: file('client.pem'),
    });
    try {
      await expect(get(closed, '/v2/topology')).rejects.toThrow();
      const certificate = { cert: readFileSync(file('client.pem')), key: readFileSync(file('client.key')) };
      expect(await get(closed, '/v2/topology', certificate)).toMatchObject([200, expect.any(String)]);
    } finally {
      await closed.stop();
    }
  });

  it.each([
    ['no certificate', { SERVER_SSL_ENABLED: 'true' }, /server\.ssl\.certificate: .* needs this PEM file/],
    ['a missing file', { SERVER_SSL_CERTIFICATE: '/none.pem' }, /server\.ssl\.certificatePrivateKey/],
    [
      'the text of a key',
      { SERVER_SSL_CERTIFICATE_PRIVATE_KEY: '-----BEGIN PRIVATE KEY-----\nsecret' },
      /^(?!.*secret).*name of a PEM file/s,
    ],
  ])('given %s, then the server does not start, and says why', async (_, environment, reason) => {
    const wrong = { SERVER_SSL_CERTIFICATE: file('server.pem'), ...environment };
    const given = 'SERVER_SSL_ENABLED' in environment ? environment : wrong;
    await expect(startServer(['--ephemeral'], given)).rejects.toThrow(reason);
  });
});
