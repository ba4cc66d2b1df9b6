/** Access tokens from an OAuth token endpoint, for client credentials and for refresh tokens (spec 34 §3.1). */
import type { JsonObject } from '@grevy/client';
import { ConnectorError } from '../errors.js';
import { input } from '../input.js';
import { isJsonObject } from '../json.js';
import { MAX_CACHED_TOKENS } from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import { checkCredentialLength } from '../secrets/credential-mask.js';
import { bodyOf, statusError } from './rest-response.js';
import { hashOf, missingToken, type Token, type TokenCall, tokenOf } from './token-cache.js';

/** The inputs of each grant, by `authentication.type`. */
export const OAUTH_GRANTS = {
  'oauth-client-credentials-flow': {
    oauthTokenEndpoint: input.text,
    clientId: input.text,
    clientSecret: input.text,
    clientAuthentication: input.optional(
      input.choice('basicAuthHeader', 'credentialsBody'),
      'basicAuthHeader',
    ),
    scopes: input.optional(input.text),
    audience: input.optional(input.text),
  },
  'oauth-refresh-token': {
    oauthTokenEndpoint: input.text,
    clientId: input.text,
    clientSecret: input.optional(input.text),
    refreshToken: input.text,
    scopes: input.optional(input.text),
  },
};

interface OAuthClient {
  readonly oauthTokenEndpoint: string;
  readonly clientId: string;
  readonly clientSecret: string | undefined;
  readonly scopes: string | undefined;
}

interface ClientCredentials extends OAuthClient {
  readonly clientSecret: string;
  readonly clientAuthentication: 'basicAuthHeader' | 'credentialsBody';
  readonly audience: string | undefined;
}

interface RefreshGrant extends OAuthClient {
  readonly refreshToken: string;
}

/**
 * The state of refresh token rotation for one configured refresh token. A provider may accept each token only once, and then
 * issue a new one.
 */
interface Rotation {
  newest: string;
  /** Settles when the last request has ended. */
  idle: Promise<unknown>;
}

const ROTATIONS = new RecentCache<string, Rotation>(MAX_CACHED_TOKENS);

export function basicAuthorization(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

export async function tokenForClient(client: ClientCredentials, call: TokenCall): Promise<Token> {
  const { clientId, clientSecret, audience } = client;
  const isInBody = client.clientAuthentication === 'credentialsBody';
  const form = {
    grant_type: 'client_credentials',
    ...(audience !== undefined && { audience }),
    ...(isInBody && { client_id: clientId, client_secret: clientSecret }),
  };
  const headers = isInBody ? {} : { Authorization: basicAuthorization(clientId, clientSecret) };
  return (await requestToken(client, form, headers, call)).token;
}

/**
 * Exchanges a refresh token for an access token (RFC 6749 §6). Requests that use the same refresh token run one after the other,
 * because each response may replace that token.
 */
export function tokenForRefreshToken(grant: RefreshGrant, call: TokenCall): Promise<Token> {
  const { oauthTokenEndpoint, clientId, clientSecret, refreshToken } = grant;
  const rotation = ROTATIONS.obtain(
    hashOf([oauthTokenEndpoint, clientId, refreshToken, call.network.tokenScope]),
    () => ({
      newest: refreshToken,
      idle: Promise.resolve(),
    }),
  );
  const refreshed = rotation.idle.then(async () => {
    call.mask.add(rotation.newest);
    const form = {
      grant_type: 'refresh_token',
      refresh_token: rotation.newest,
      client_id: clientId,
      ...(clientSecret !== undefined && { client_secret: clientSecret }),
    };
    const { token, body } = await requestToken(grant, form, {}, call).catch((error: unknown) => {
      // If the provider rejects the newest refresh token, the next attempt falls back to the configured one, which some providers
      // keep valid.
      if (isInvalidGrant(error)) rotation.newest = refreshToken;
      throw error;
    });
    if (typeof body.refresh_token === 'string' && body.refresh_token !== '') {
      checkCredentialLength('The fetched refresh token', body.refresh_token);
      rotation.newest = body.refresh_token;
      call.mask.add(rotation.newest);
    }
    return token;
  });
  rotation.idle = refreshed.catch(() => undefined);
  return refreshed;
}

function isInvalidGrant(error: unknown): boolean {
  const response = error instanceof ConnectorError ? error.variables?.response : undefined;
  return isJsonObject(response) && isJsonObject(response.body) && response.body.error === 'invalid_grant';
}

async function requestToken(
  { oauthTokenEndpoint, scopes }: OAuthClient,
  form: Readonly<Record<string, string>>,
  headers: Readonly<Record<string, string>>,
  { network, options }: TokenCall,
): Promise<{ readonly token: Token; readonly body: JsonObject }> {
  const response = await network.request({
    url: oauthTokenEndpoint,
    method: 'POST',
    headers: { 'Content-Type': 'application/x-www-form-urlencoded', Accept: 'application/json', ...headers },
    body: new URLSearchParams({ ...form, ...(scopes !== undefined && { scope: scopes }) }).toString(),
    ...options,
  });
  const parsed = bodyOf(response);
  const body = isJsonObject(parsed) ? parsed : {};
  const reason = typeof body.error === 'string' ? ` (${body.error})` : '';
  if (response.status >= 400) throw statusError(response, 'The OAuth token endpoint responded with ', reason);
  if (typeof body.access_token !== 'string' || body.access_token === '') {
    throw missingToken(
      `The response of the OAuth token endpoint (status ${response.status}) has no access_token${reason}.`,
      response,
    );
  }
  return { token: tokenOf(body.access_token, Number(body.expires_in) * 1000), body };
}
