/** The kinds of authentication of a REST call (spec 34 §3.1). */
import { unescape } from 'node:querystring';
import { rootCertificates } from 'node:tls';
import type { ConnectorContext } from '../connector.js';
import { type Input, input } from '../input.js';
import { isJsonObject } from '../json.js';
import { type GitHubApp, gitHubApiOf, installationToken, readGitHubApp } from './github-app.js';
import { basicAuthorization, OAUTH_GRANTS, tokenForClient, tokenForRefreshToken } from './oauth-tokens.js';
import type { RestRequest } from './rest-request.js';
import { cachedToken, forgetToken, hashOf, type Token, type TokenCall } from './token-cache.js';

const bearerToken: Input<string | GitHubApp> = (value, path) =>
  isJsonObject(value) ? readGitHubApp(value, path) : input.text(value, path);

/** Reads an authentication. Unlike `readAuthentication`, it requires the field `type`. */
export const readAuthenticationType = input.variants('type', {
  noAuth: {},
  basic: { username: input.text, password: input.optional(input.text, '') },
  bearer: { token: bearerToken },
  apiKey: {
    apiKeyLocation: input.optional(input.choice('headers', 'query'), 'headers'),
    name: input.text,
    value: input.text,
  },
  ...OAUTH_GRANTS,
});

type Authentication = ReturnType<typeof readAuthenticationType>;

export const readAuthentication: Input<Authentication> = input.optional(readAuthenticationType, {
  type: 'noAuth',
});

/**
 * Returns the paths of the credential fields inside an authentication input.
 * @param path the name of an input that `readAuthentication` reads
 */
export function credentialsBelow(path: string): readonly string[] {
  return ['password', 'token', 'value', 'clientSecret', 'refreshToken'].map((name) => `${path}.${name}`);
}

/**
 * Adds the authentication to a request.
 * @returns a function that drops the token from the cache, if a token was fetched
 */
export async function authenticate(
  request: RestRequest,
  authentication: Authentication,
  options: TokenCall['options'],
  { network, mask }: Pick<ConnectorContext, 'network' | 'mask'>,
): Promise<(() => void) | undefined> {
  const call = { network, mask, options: withPublicAuthorities(options) };
  const withToken = async (credentials: unknown, fetch: () => Promise<Token>): Promise<() => void> => {
    const key = hashOf([credentials, options.tls, network.tokenScope]);
    const { value } = await cachedToken(key, fetch);
    mask.add(value);
    request.setHeader('Authorization', `Bearer ${value}`);
    return () => forgetToken(key);
  };
  switch (authentication.type) {
    case 'noAuth': {
      const { username, password } = request.url;
      if (username === '' || request.header('Authorization') !== undefined) return undefined;
      request.setHeader('Authorization', basicAuthorization(unescape(username), unescape(password)));
      return undefined;
    }
    case 'basic':
      request.setHeader(
        'Authorization',
        basicAuthorization(authentication.username, authentication.password),
      );
      return undefined;
    case 'bearer': {
      const { token } = authentication;
      if (typeof token !== 'string') {
        const api = gitHubApiOf(request.url);
        return withToken([token, api], () => installationToken(token, api, call));
      }
      request.setHeader('Authorization', `Bearer ${token}`);
      return undefined;
    }
    case 'apiKey':
      if (authentication.apiKeyLocation === 'query')
        request.addParameter(authentication.name, authentication.value);
      else request.setHeader(authentication.name, authentication.value);
      return undefined;
    case 'oauth-client-credentials-flow':
      return withToken(authentication, () => tokenForClient(authentication, call));
    case 'oauth-refresh-token':
      return withToken(authentication, () => tokenForRefreshToken(authentication, call));
  }
}

/**
 * Also trusts the public certificate authorities for a token request, because an API with a private certificate often uses a
 * public token provider.
 */
function withPublicAuthorities(options: TokenCall['options']): TokenCall['options'] {
  const { tls } = options;
  if (tls?.trusted === undefined) return options;
  return { ...options, tls: { ...tls, trusted: [...tls.trusted, ...rootCertificates] } };
}
