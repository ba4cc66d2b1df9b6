/** Authenticates to GitHub as an app installation, which the GitHub template expresses as a function call (spec 34 §3.1). */
import { sign } from 'node:crypto';
import { CLIENT_VERSION } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../errors.js';
import { FUNCTION_KEY, GITHUB_APP_FUNCTION } from '../frame/document-functions.js';
import { type Input, input } from '../input.js';
import { jsonText } from '../json.js';
import { pemOf } from '../network/client-tls.js';
import { jsonBodyOf } from './provider-response.js';
import { statusError } from './rest-response.js';
import { missingToken, type Token, type TokenCall, tokenOf } from './token-cache.js';

export interface GitHubApp {
  readonly privateKey: string;
  readonly appId: string;
  readonly installationId: string;
}

/**
 * The JWT is backdated, because GitHub advises allowing for a minute of clock skew. GitHub accepts an expiry of at most ten
 * minutes ahead.
 */
const JWT_BACKDATING_SECONDS = 60;
const JWT_LIFETIME_SECONDS = 300;

const readCall = input.object({
  [FUNCTION_KEY]: input.choice(GITHUB_APP_FUNCTION),
  params: input.list(input.text),
});

export const readGitHubApp: Input<GitHubApp> = (value, path) => {
  const [privateKey, appId, installationId] = readCall(value, path).params.map((text) => text.trim());
  if (privateKey !== undefined && appId !== undefined && /^\d+$/.test(installationId ?? ''))
    return { privateKey, appId, installationId: installationId ?? '' };
  throw new ConnectorInputError(
    `Expected ${GITHUB_APP_FUNCTION} in '${path}' to get a private key, an app id and the number of an installation.`,
  );
};

/** The root of the REST API that serves this URL. GitHub Enterprise Server has it below `/api/v3`. */
export function gitHubApiOf({ hostname, origin, pathname }: URL): string {
  if (hostname.endsWith('.github.com')) return 'https://api.github.com';
  return pathname.startsWith('/api/') ? `${origin}/api/v3` : origin;
}

export async function installationToken(app: GitHubApp, api: string, call: TokenCall): Promise<Token> {
  const response = await call.network.request({
    url: `${api}/app/installations/${app.installationId}/access_tokens`,
    method: 'POST',
    headers: {
      Accept: 'application/vnd.github+json',
      Authorization: `Bearer ${jwtOf(app)}`,
      'User-Agent': `grevy-connectors/${CLIENT_VERSION}`,
    },
    ...call.options,
  });
  if (response.status >= 400) throw statusError(response, 'GitHub gave the app no installation token: ');
  const { token, expires_at: expiresAt } = jsonBodyOf(response);
  if (typeof token !== 'string' || token === '') {
    throw missingToken(
      `The response of GitHub (status ${response.status}) has no installation token.`,
      response,
    );
  }
  return tokenOf(token, typeof expiresAt === 'string' ? Date.parse(expiresAt) - Date.now() : 0);
}

function jwtOf({ privateKey, appId }: GitHubApp): string {
  const now = Math.floor(Date.now() / 1000);
  const claims = { iat: now - JWT_BACKDATING_SECONDS, exp: now + JWT_LIFETIME_SECONDS, iss: appId };
  const signed = [{ alg: 'RS256', typ: 'JWT' }, claims]
    .map((part) => Buffer.from(jsonText(part)).toString('base64url'))
    .join('.');
  try {
    return `${signed}.${sign('sha256', Buffer.from(signed), pemOf(privateKey)).toString('base64url')}`;
  } catch (error) {
    throw new ConnectorInputError(
      `Expected the private key of the GitHub app to be in PEM format. ${messageOf(error)}`,
    );
  }
}
