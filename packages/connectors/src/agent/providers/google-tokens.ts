/**
 * Gets access tokens for Google Cloud, either with the key of a service account (RFC 7523) or with the credentials of the machine
 * that runs the connectors (ADR 161).
 */
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { SignJWT } from 'jose';
import { decodeText } from '@grevy/protocol/text';
import { ConnectorError, ConnectorInputError } from '../../errors.js';
import { type Input, input, invalidInput } from '../../input.js';
import { isJsonObject, plainText } from '../../json.js';
import { METADATA_SERVER_TIMEOUT_MS } from '../../limits.js';
import { AddressGuard } from '../../network/address-guard.js';
import { GuardedNetwork } from '../../network/guarded-network.js';
import type { HttpResponse } from '../../network/http-message.js';
import type { Network } from '../../network/network.js';
import { cachedToken, forgetToken, hashOf, type Token, tokenOf } from '../../outbound/token-cache.js';
import { bodyOf } from '../../outbound/rest-response.js';
import { optionalText } from './language-model.js';
import { jsonOrText } from './library-prompt.js';

export interface GoogleToken {
  readonly accessToken: string;
  /**
   * The Google Cloud project that is billed for the requests, if the token comes from a person's login and not from a service
   * account.
   */
  readonly quotaProject?: string | undefined;
  /** Removes the token from the cache. */
  readonly forget: () => void;
}

const SCOPE = 'https://www.googleapis.com/auth/cloud-platform';
const tokenUri = input.optional(input.text, 'https://oauth2.googleapis.com/token');

const SERVICE_ACCOUNT = {
  client_email: input.text,
  private_key: input.text,
  private_key_id: optionalText,
  token_uri: tokenUri,
};
/**
 * Only service account keys are accepted. Other key types name files to read and programs to run, which a BPMN model must not do.
 */
const readKey = input.variants('type', { service_account: SERVICE_ACCOUNT });
const readCredentialsFile = input.variants('type', {
  service_account: SERVICE_ACCOUNT,
  authorized_user: {
    client_id: input.text,
    client_secret: input.text,
    refresh_token: input.text,
    quota_project_id: optionalText,
    token_uri: tokenUri,
  },
});

type ServiceAccount = ReturnType<typeof readKey>;

/** The content of the key file, as text or as a context. */
export const readServiceAccount: Input<ServiceAccount> = (value, path) => {
  const key = typeof value === 'string' ? jsonOrText(value.trim()) : value;
  if (!isJsonObject(key)) throw invalidInput(path, 'the JSON key of a service account', value);
  return readKey(key, path);
};

export function serviceAccountToken(account: ServiceAccount, network: Network): Promise<GoogleToken> {
  return cached(account, async () => {
    const { client_email: email, private_key_id: kid, token_uri: url } = account;
    const assertion = await new SignJWT({ scope: SCOPE })
      .setProtectedHeader({ alg: 'RS256', typ: 'JWT', ...(kid !== undefined && { kid }) })
      .setIssuer(email)
      .setAudience(url)
      .setIssuedAt()
      .setExpirationTime('10m')
      .sign(privateKeyOf(account));
    return grant(url, { grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', assertion }, network);
  });
}

/**
 * Returns a token from Application Default Credentials: the key file that the environment names, the file of `gcloud`, or the
 * metadata server.
 */
export async function defaultGoogleToken(network: Network): Promise<GoogleToken> {
  const file = credentialsFile();
  if (file === undefined) return cached('metadata server', askMetadataServer);
  const content = jsonOrText(decodeText(await readFile(file)).trim());
  const credentials = readCredentialsFile(content, 'GOOGLE_APPLICATION_CREDENTIALS');
  if (credentials.type === 'service_account') return serviceAccountToken(credentials, network);
  const { client_id, client_secret, refresh_token, token_uri: url } = credentials;
  const form = { grant_type: 'refresh_token', client_id, client_secret, refresh_token };
  const token = await cached(credentials, () => grant(url, form, network));
  return { ...token, quotaProject: credentials.quota_project_id };
}

async function cached(google: unknown, fetch: () => Promise<Token>): Promise<GoogleToken> {
  const key = hashOf({ google });
  return { accessToken: (await cachedToken(key, fetch)).value, forget: () => forgetToken(key) };
}

function credentialsFile(): string | undefined {
  const { GOOGLE_APPLICATION_CREDENTIALS: named, CLOUDSDK_CONFIG, APPDATA } = process.env;
  if (named) return named;
  const directory = CLOUDSDK_CONFIG ?? join(APPDATA ?? join(homedir(), '.config'), 'gcloud');
  const file = join(directory, 'application_default_credentials.json');
  return existsSync(file) ? file : undefined;
}

/**
 * Fetches a token from Google's metadata server. The request has its own allowlist with just that host. Adding the host to the
 * connectors' shared `--allow` list would let every REST task fetch the token.
 */
async function askMetadataServer(): Promise<Token> {
  const host = process.env.GCE_METADATA_HOST || 'metadata.google.internal';
  const network = new GuardedNetwork(new AddressGuard({ allow: [host], isListedOnly: true }, []));
  try {
    const response = await network.scoped({}).request({
      url: `http://${host}/computeMetadata/v1/instance/service-accounts/default/token`,
      headers: { 'Metadata-Flavor': 'Google' },
      connectTimeoutMs: METADATA_SERVER_TIMEOUT_MS,
    });
    return tokenIn(response);
  } catch (cause) {
    throw new ConnectorError(
      `No Google credentials were found: ${messageOf(cause)}. Give the connectors GOOGLE_APPLICATION_CREDENTIALS, or attach a service account to their pod or machine.`,
      { cause },
    );
  } finally {
    await network.close();
  }
}

function privateKeyOf(account: ServiceAccount): KeyObject {
  try {
    return createPrivateKey(account.private_key);
  } catch {
    throw new ConnectorInputError(
      "The private_key in the service account's JSON key is no key in PEM format.",
    );
  }
}

async function grant(url: string, form: Record<string, string>, network: Network): Promise<Token> {
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  const body = new URLSearchParams(form).toString();
  return tokenIn(await network.request({ url, method: 'POST', headers, body }));
}

function tokenIn(response: HttpResponse): Token {
  const body = bodyOf(response);
  const { access_token: accessToken, expires_in, error, error_description } = isJsonObject(body) ? body : {};
  if (response.status < 300 && typeof accessToken === 'string' && accessToken !== '')
    return tokenOf(accessToken, Number(expires_in) * 1000);
  const reason = plainText(error_description ?? error ?? 'The response has no access_token.');
  throw new ConnectorError(`Google's token endpoint responded with status ${response.status}: ${reason}`);
}
