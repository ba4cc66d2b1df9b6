/** The kinds of authentication of a REST call (spec 34 §3.1). */
import { createHash } from 'node:crypto';
import { unescape } from 'node:querystring';
import type { ConnectorContext } from '../connector.js';
import { ConnectorError } from '../errors.js';
import { type Input, input } from '../input.js';
import { isJsonObject, jsonText } from '../json.js';
import { MAX_CACHED_TOKENS, TOKEN_EXPIRY_MARGIN_MS } from '../limits.js';
import type { HttpRequest } from '../network/http-message.js';
import { RecentCache } from '../recent-cache.js';
import type { RestRequest } from './rest-request.js';
import { bodyOf, statusError } from './rest-response.js';

const readVariant = input.variants('type', {
  noAuth: {},
  basic: { username: input.text, password: input.optional(input.text, '') },
  bearer: { token: input.text },
  apiKey: {
    apiKeyLocation: input.optional(input.choice('headers', 'query'), 'headers'),
    name: input.text,
    value: input.text,
  },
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
});

type Authentication = ReturnType<typeof readVariant>;
type OAuthClient = Extract<Authentication, { type: 'oauth-client-credentials-flow' }>;
type Timeouts = Pick<HttpRequest, 'connectTimeoutMs' | 'readTimeoutMs'>;
type Context = Pick<ConnectorContext, 'network' | 'mask'>;

interface Token {
  readonly value: string;
  /** On the monotonic clock. */
  readonly renewAtMs: number;
}

export const readAuthentication: Input<Authentication> = input.optional(readVariant, { type: 'noAuth' });

/** @param path of an input that `readAuthentication` reads */
export function credentialsBelow(path: string): readonly string[] {
  return ['password', 'token', 'value', 'clientSecret'].map((name) => `${path}.${name}`);
}

/** By a hash of all that was sent to get the token, so that only who knows the client's secret is given it. */
const TOKENS = new RecentCache<string, { token?: Promise<Token> }>(MAX_CACHED_TOKENS);

/** @returns for OAuth, a function that drops the token which was used */
export async function authenticate(
  request: RestRequest,
  authentication: Authentication,
  timeouts: Timeouts,
  context: Context,
): Promise<(() => void) | undefined> {
  switch (authentication.type) {
    case 'noAuth': {
      const { username, password } = request.url;
      if (username === '' || request.header('Authorization') !== undefined) return undefined;
      request.setHeader('Authorization', basic(unescape(username), unescape(password)));
      return undefined;
    }
    case 'basic':
      request.setHeader('Authorization', basic(authentication.username, authentication.password));
      return undefined;
    case 'bearer':
      request.setHeader('Authorization', `Bearer ${authentication.token}`);
      return undefined;
    case 'apiKey':
      if (authentication.apiKeyLocation === 'query')
        request.addParameter(authentication.name, authentication.value);
      else request.setHeader(authentication.name, authentication.value);
      return undefined;
    case 'oauth-client-credentials-flow': {
      const key = createHash('sha256').update(jsonText(authentication)).digest('base64');
      const { value } = await cachedToken(key, () => fetchToken(authentication, timeouts, context));
      context.mask.add(value);
      request.setHeader('Authorization', `Bearer ${value}`);
      return () => TOKENS.delete(key);
    }
  }
}

function basic(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
}

/** Jobs that arrive together wait for one request. If that fails, it may be for a reason of its own job. */
async function cachedToken(key: string, fetch: () => Promise<Token>): Promise<Token> {
  const entry = TOKENS.get(key, () => ({}));
  const seen = entry.token;
  const kept = seen && (await seen.catch(() => undefined));
  if (kept !== undefined && performance.now() < kept.renewAtMs) return kept;
  const renewed = entry.token === seen ? undefined : await entry.token?.catch(() => undefined);
  return renewed ?? (entry.token = fetch());
}

async function fetchToken(client: OAuthClient, timeouts: Timeouts, { network }: Context): Promise<Token> {
  const { clientId, clientSecret, scopes, audience } = client;
  const isInBody = client.clientAuthentication === 'credentialsBody';
  const form = new URLSearchParams({
    grant_type: 'client_credentials',
    ...(scopes !== undefined && { scope: scopes }),
    ...(audience !== undefined && { audience }),
    ...(isInBody && { client_id: clientId, client_secret: clientSecret }),
  });
  const askedAtMs = performance.now();
  const response = await network.request({
    url: client.oauthTokenEndpoint,
    method: 'POST',
    headers: {
      'Content-Type': 'application/x-www-form-urlencoded',
      Accept: 'application/json',
      ...(!isInBody && { Authorization: basic(clientId, clientSecret) }),
    },
    body: form.toString(),
    ...timeouts,
  });
  if (response.status >= 400) throw statusError(response, 'The OAuth token endpoint responded with ');
  const body = bodyOf(response);
  const { access_token: value, expires_in: seconds } = isJsonObject(body) ? body : {};
  if (typeof value !== 'string' || value === '') {
    throw new ConnectorError(
      `The response of the OAuth token endpoint (status ${response.status}) has no access_token.`,
      {
        code: 'OAUTH_TOKEN_ERROR',
      },
    );
  }
  return { value, renewAtMs: askedAtMs + (Number(seconds) || 0) * 1000 - TOKEN_EXPIRY_MARGIN_MS };
}
