// Several gateways with TLS that ask for tokens: each connection is encrypted, and each caller is checked.
import { GrevyClient, type ClientOptions } from '@grevy/client';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { connect, startGateways, type SeveralGateways } from '@grevy/test-support/server/several-gateways';

const folder = mkdtempSync(join(tmpdir(), 'grevy-gateways-'));
const certificate = join(folder, 'server', 'certificate.pem');

describe.skipIf(!hasOpenssl)('with TLS and tokens', () => {
  let issuer: OidcIssuer;
  let server: SeveralGateways;
  beforeAll(async () => {
    makeCertificate(join(folder, 'server'), { host: 'IP:127.0.0.1' });
    issuer = await OidcIssuer.start();
    server = await startGateways(2, {
      ZEEBE_GATEWAY_SECURITY_ENABLED: 'true',
      ZEEBE_GATEWAY_SECURITY_CERTIFICATECHAINPATH: certificate,
      ZEEBE_GATEWAY_SECURITY_PRIVATEKEYPATH: join(folder, 'server', 'key.pem'),
      ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_MODE: 'identity',
      ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_IDENTITY_ISSUERBACKENDURL: issuer.url,
    });
  });
  afterAll(async () => {
    await server.stop();
    await issuer.stop();
    rmSync(folder, { recursive: true });
  });

  const trusting = (token: string): ClientOptions => ({
    tls: true,
    caCertificateFile: certificate,
    retry: false,
    credentials: {
      applyCredentials: async (headers) => void headers.set('authorization', `Bearer ${token}`),
      shouldRetry: () => Promise.resolve(false),
    },
  });

  it('serves callers with a token on every gateway, and stops while they are connected', async () => {
    const clients = await connect(server, 4, trusting(await issuer.token()));
    await Promise.all(clients.map((client) => client.close()));
  });

  it.each(['', 'guessed'])('refuses the token "%s" on every gateway', async (token) => {
    const clients = Array.from({ length: 4 }, () => {
      return new GrevyClient({ address: server.address, environment: {}, ...trusting(token) });
    });
    for (const client of clients) {
      await expect(client.topology()).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
    }
    await Promise.all(clients.map((client) => client.close()));
  });

  it('refuses connections without TLS', async () => {
    await expect(connect(server, 1, { retry: false })).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  });
});
