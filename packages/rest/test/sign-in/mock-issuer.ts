// An OpenID Connect provider on loopback that signs everybody in at once. Tests give it the traits of a real one.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { onTestFinished } from 'vitest';

export const CLIENT = { id: 'grevy-monitor', secret: 'secret-of/the+monitor' };

interface Traits {
  /** Of its issuer name. */
  path?: string;
  accessClaims?: object | 'opaque';
  idClaims?: object;
  /** What the UserInfo endpoint returns, or its status. Without it, there is no such endpoint. */
  userInfo?: object | number;
  omitsIdToken?: boolean;
  /** The only one that the client may use, although the discovery document lists both. */
  clientAuthentication?: 'basic' | 'post';
  lifeS?: number;
  /** The error with which it sends every browser back. */
  authorizationError?: string;
}

export async function startIssuer(traits: Traits = {}) {
  const { path = '', accessClaims = {}, idClaims = {}, clientAuthentication = 'post', lifeS = 300 } = traits;
  let { publicKey, privateKey } = await generateKeyPair('ES256');
  const server = createServer((request, response) => void serve(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const url = origin + path;
  const issuer = {
    origin,
    url,
    /** Each can be used once. */
    refreshTokens: new Set<string>(),
    renewalRequests: 0,
    isThrottling: false,
    /** How it fails the requests of the server. Browsers still get their code. */
    outage: undefined as 'responds with 503' | 'hangs up' | undefined,
    async replaceKey() {
      ({ publicKey, privateKey } = await generateKeyPair('ES256'));
    },
    sign: (claims: object) =>
      new SignJWT({ iss: url, sub: 'mia', aud: 'zeebe-api', ...claims })
        .setProtectedHeader({ alg: 'ES256', kid: origin })
        .setIssuedAt()
        .setExpirationTime(`${lifeS}s`)
        .sign(privateKey),
  };

  async function serve(request: IncomingMessage, response: ServerResponse) {
    const { pathname, searchParams: query } = new URL(request.url ?? '', origin);
    const json = (status: number, body: object, headers = {}) =>
      response
        .writeHead(status, { 'content-type': 'application/json', ...headers })
        .end(JSON.stringify(body));
    if (issuer.outage !== undefined && pathname !== '/authorize')
      return issuer.outage === 'hangs up' ? response.destroy() : json(503, {});
    if (pathname.endsWith('/openid-configuration')) {
      return json(200, {
        issuer: url,
        ...{ authorization_endpoint: `${origin}/authorize`, token_endpoint: `${origin}/token` },
        ...{ end_session_endpoint: `${origin}/logout`, revocation_endpoint: `${origin}/revoke` },
        ...(traits.userInfo && { userinfo_endpoint: `${origin}/me` }),
        jwks_uri: `${origin}/keys`,
        token_endpoint_auth_methods_supported: ['client_secret_basic', 'client_secret_post'],
        id_token_signing_alg_values_supported: ['ES256'],
      });
    }
    if (pathname === '/keys') return json(200, { keys: [{ ...(await exportJWK(publicKey)), kid: origin }] });
    if (pathname === '/me')
      return typeof traits.userInfo === 'number'
        ? json(traits.userInfo, {})
        : json(200, { sub: 'mia', ...traits.userInfo });
    if (pathname === '/authorize') {
      const { authorizationError: error } = traits;
      const outcome = error === undefined ? `code=${query.get('nonce')}` : `error=${error}`;
      const location = `${query.get('redirect_uri')}?${outcome}&state=${query.get('state')}`;
      return response.writeHead(302, { location }).end();
    }
    const form = new URLSearchParams(await text(request));
    const inHeader = atob(request.headers.authorization?.slice('Basic '.length) ?? '').split(':')[1] ?? '';
    const secret = clientAuthentication === 'post' ? form.get('client_secret') : decodeURIComponent(inHeader);
    if (secret !== CLIENT.secret) return json(401, { error: 'invalid_client' });
    if (pathname === '/revoke')
      return json(200, { wasKnown: issuer.refreshTokens.delete(form.get('token') ?? '') });
    if (form.get('grant_type') === 'refresh_token') {
      issuer.renewalRequests += 1;
      if (issuer.isThrottling) return json(429, { error: 'too_many_requests' }, { 'retry-after': '20' });
      if (!issuer.refreshTokens.delete(form.get('refresh_token') ?? ''))
        return json(403, { error: 'invalid_grant' });
    }
    const refreshToken = randomUUID();
    issuer.refreshTokens.add(refreshToken);
    return json(200, {
      token_type: 'Bearer',
      expires_in: lifeS,
      access_token: accessClaims === 'opaque' ? randomUUID() : await issuer.sign(accessClaims),
      id_token: traits.omitsIdToken
        ? undefined
        : await issuer.sign({ aud: CLIENT.id, nonce: form.get('code') ?? undefined, ...idClaims }),
      refresh_token: refreshToken,
    });
  }
  return issuer;
}
