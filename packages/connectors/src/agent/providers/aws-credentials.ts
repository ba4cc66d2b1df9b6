/**
 * Finds the AWS credentials of the machine that runs the connectors, in the same places as AWS's own tools (ADR 210, ADR 161).
 */
import { Readable } from 'node:stream';
import { messageOf } from '@grevy/protocol/message-of';
import type { ConnectorContext } from '../../connector.js';
import { ConnectorError } from '../../errors.js';
import { input } from '../../input.js';
import { jsonText, parseJson } from '../../json.js';
import { AWS_CREDENTIALS_REFRESH_MS } from '../../limits.js';
import type { Network } from '../../network/network.js';
import { RestRequest } from '../../outbound/rest-request.js';
import { cachedToken, forgetToken, hashOf, tokenOf } from '../../outbound/token-cache.js';
import { awsCredentialChain } from './libraries.js';

export interface AwsCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

/** A request as the AWS SDK gives it to its handler. */
interface SdkRequest {
  readonly method: string;
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | string[] | null>>;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
}

const readCredentials = input.object({
  accessKeyId: input.text,
  secretAccessKey: input.text,
  sessionToken: input.optional(input.text),
});

/**
 * Returns the credentials from the default provider chain of AWS, and caches them.
 * @param region the AWS region in which roles are assumed
 */
export async function defaultAwsCredentials(
  region: string,
  { network, mask }: ConnectorContext,
): Promise<{ readonly credentials: AwsCredentials; readonly forget: () => void }> {
  const key = hashOf({ awsRegion: region });
  const { value } = await cachedToken(key, async () => {
    const requestHandler = { handle: (request: SdkRequest) => send(request, network) };
    const found = await awsCredentialChain({
      ignoreCache: true,
      clientConfig: { region, requestHandler },
    })().catch(notFound);
    const remainingMs = (found.expiration?.getTime() ?? Number.POSITIVE_INFINITY) - Date.now();
    return tokenOf(jsonText(found), Math.min(remainingMs, AWS_CREDENTIALS_REFRESH_MS));
  });
  const credentials = readCredentials(parseJson(value), 'credentials');
  mask.add(credentials.secretAccessKey);
  if (credentials.sessionToken !== undefined) mask.add(credentials.sessionToken);
  return { credentials, forget: () => forgetToken(key) };
}

/** Sends a request of the AWS SDK to the token service STS or SSO. */
async function send(given: SdkRequest, network: Network) {
  const { method, protocol, hostname, port, path, query = {}, body } = given;
  const request = new RestRequest(
    `${protocol}//${hostname}${port === undefined ? '' : `:${port}`}${path}`,
    true,
  );
  for (const [name, value] of Object.entries(query)) request.addParameter(name, value);
  for (const [name, value] of Object.entries(given.headers)) request.setHeader(name, value);
  const response = await network.request({ url: request.url, method, headers: request.headers, body });
  const headers = Object.fromEntries(response.headers.map(([name, value]) => [name.toLowerCase(), value]));
  return { response: { statusCode: response.status, headers, body: Readable.from([response.body]) } };
}

function notFound(cause: unknown): never {
  if (cause instanceof ConnectorError) throw cause;
  throw new ConnectorError(
    `No AWS credentials were found: ${messageOf(cause)}. Give the connectors AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give their pod, task or instance a role.`,
    { cause },
  );
}
