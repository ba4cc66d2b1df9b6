// Services that Grevy calls cannot fill its memory with a response that never ends.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline, Readable } from 'node:stream';
import { GrevyClient } from '@grevy/client';
import { httpRequest } from '@grevy/exporter-api';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { IdentityTenants } from '../../gateway/src/auth/identity-tenants.js';
import { IssuerFetch } from '../../gateway/src/auth/issuer-fetch.js';
import { Issuer } from '../../rest/src/sign-in/issuer.js';
import { S3Connection } from '../../server/src/backup/s3-connection.js';

const SPACES = Buffer.alloc(65_536, ' ');
const TOO_LARGE = /is larger than \d+ bytes/;
let url: string;

const server = createServer((request, response) => {
  response.setHeader('content-type', 'application/json');
  if (request.url?.startsWith('/discoverable/')) {
    response.end(JSON.stringify({ issuer: url, token_endpoint: `${url}/token` }));
    return;
  }
  const endless = new Readable({ read: () => endless.push(SPACES) });
  pipeline(endless, response, () => undefined);
});

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close().closeAllConnections());

it('the target of an exporter', async () => {
  const request = {
    method: 'GET',
    headers: {},
    timeoutMs: 20_000,
    signal: new AbortController().signal,
  } as const;

  await expect(httpRequest(new URL(url), request)).rejects.toThrow(TOO_LARGE);
});

it('the token endpoint of a client', async () => {
  const oauth = { clientId: 'a', clientSecret: 'b', authorizationUrl: url, audience: 'endless' };
  const client = new GrevyClient({ address: new URL(url).host, oauth });
  onTestFinished(() => client.close());

  await expect(client.topology()).rejects.toThrow(TOO_LARGE);
});

it('the issuer and the Identity service of a gateway', async () => {
  await expect(new IssuerFetch(SYSTEM_RUNTIME).json(url)).rejects.toThrow(TOO_LARGE);
  await expect(new IdentityTenants(url, 20_000, SYSTEM_RUNTIME).ofBearer('t')).rejects.toThrow(TOO_LARGE);
});

it('the S3 server of backups', async () => {
  const access = { region: 'here', accessKey: 'a', secretKey: 'b', timeoutMs: 20_000 };
  // Retries do not wait.
  const after: typeof SYSTEM_RUNTIME.after = (ms, task) => SYSTEM_RUNTIME.after(ms < 10_000 ? 0 : ms, task);

  const called = new S3Connection(access, { after }).call({ method: 'GET', url: new URL(url) });

  await expect(called).rejects.toThrow(TOO_LARGE);
});

it('the issuer at which browsers sign in', async () => {
  const settings = { name: undefined, audience: 'a', clientId: 'b', clientSecret: 'c', scopes: [] };
  const issuerAt = (address: string) => new Issuer({ ...settings, url: address }, SYSTEM_RUNTIME);
  const tooLarge = { cause: { message: expect.stringMatching(TOO_LARGE) } };

  await expect(issuerAt(url).begin(url)).rejects.toMatchObject(tooLarge);
  await expect(issuerAt(`${url}/discoverable`).renew('t')).resolves.toMatchObject({
    kind: 'postponed',
    cause: { cause: tooLarge },
  });
});
