/** Requests to the management port of a server. */
import { messageOf } from '@grevy/protocol/message-of';
import { isProxyFailure } from '@grevy/protocol/proxy-failure';
import { ConnectionPool, fetchWithin, HttpFailure } from '@grevy/runtime/outgoing';
import { MANAGEMENT_TIMEOUT_MS, MAX_MANAGEMENT_RESPONSE_BYTES } from '../limits.js';
import { CommandFailure, proxyFailure, UsageFailure } from '../terminal/failure.js';

export interface ManagementOptions {
  /** The address of the management port, as `host`, `host:port` or a URL. */
  readonly managementAddress: string;
}

const DEFAULT_PORT = '9600';
const ADDRESS_ADVICE =
  'Start a server with "grevy start"; its log shows the management port. Pass it with --management-address.';

/**
 * Sends a request to the management port.
 * @param path a path such as `/actuator/backups`
 * @returns the JSON of the response, or undefined if it has no body
 * @throws CommandFailure if the server rejects the request or does not respond
 */
export async function managementRequest<Result>(
  { managementAddress }: ManagementOptions,
  method: 'GET' | 'POST' | 'PATCH' | 'DELETE',
  path: string,
  body?: object,
): Promise<Result> {
  const root = rootOf(managementAddress);
  const response = await fetchWithin(MAX_MANAGEMENT_RESPONSE_BYTES, root + path, {
    method,
    headers: { ...authorization(), ...(body !== undefined && { 'content-type': 'application/json' }) },
    ...(body !== undefined && { body: JSON.stringify(body) }),
    timeoutMs: MANAGEMENT_TIMEOUT_MS,
    pool: new ConnectionPool({ proxies: 'none', idleMs: 0 }),
  }).catch((error: unknown) => {
    throw new CommandFailure(
      `The management port is not reachable at ${root} (${reasonOf(error)}).\n${ADDRESS_ADVICE}`,
    );
  });
  const result: unknown = await response.json().catch(() => undefined);
  if (response.ok && (result !== undefined || response.status === 204)) return result as Result;
  if (typeof result === 'object' && result !== null && 'message' in result) {
    throw new CommandFailure(String(result.message));
  }
  if (isProxyFailure(response.status)) throw proxyFailure(root, response.status);
  const [, , endpoint = ''] = path.split(/[/?]/);
  throw new CommandFailure(
    `${root} does not serve /actuator/${endpoint} (status ${response.status}).\n` +
      `Enable it on the server with MANAGEMENT_ENDPOINT_${endpoint.toUpperCase()}_ENABLED=true, or check --management-address.`,
  );
}

/**
 * Returns the authorization header for `GREVY_MANAGEMENT_TOKEN`. The token has no flag, because other users of the machine can
 * read a command line.
 */
function authorization(): { readonly authorization?: string } {
  const token = process.env['GREVY_MANAGEMENT_TOKEN']?.trim() ?? '';
  return token === '' ? {} : { authorization: `Bearer ${token}` };
}

function rootOf(address: string): string {
  const isUrl = /^https?:\/\//i.test(address);
  const text = isUrl ? address : `http://${address}${/:\d+$/.test(address) ? '' : `:${DEFAULT_PORT}`}`;
  if (!URL.canParse(text)) {
    throw new UsageFailure(
      `--management-address needs an address such as localhost:9600, but got "${address}"`,
    );
  }
  const { origin, pathname } = new URL(text);
  return origin + pathname.replace(/\/$/, '');
}

function reasonOf(error: unknown): string {
  return error instanceof HttpFailure && error.code !== '' ? error.code : messageOf(error);
}
