/** The flags of every command that talks to a gateway (spec 02 §1.1), and the client that they describe. */
import type { ClientOptions, GrevyClient, OAuthOptions } from '@grevy/client';
import { OUTAGE_DIAGNOSIS_TIMEOUT_MS } from '../limits.js';
import { isGatewayError } from './failure.js';
import type { FlagValues } from './flag-options.js';
import type { Flag } from './flag.js';
import { diagnoseOutage } from './outage.js';
import type { Protocol } from './same-server.js';
import { GREVY_VERSION } from '../version.js';

export const REST_ADDRESS_FLAG: Flag = {
  name: 'restAddress',
  type: 'string',
  description:
    "Address of the REST API, such as 'http://localhost:8080' (ZEEBE_REST_ADDRESS, default port 8080 of the gateway's host)",
};

const DEFAULT_REQUEST_TIMEOUT_MS = 10_000;

export const GATEWAY_FLAGS: readonly Flag[] = [
  {
    name: 'address',
    type: 'string',
    description:
      "Address of the gateway; the port defaults to 26500 (ZEEBE_ADDRESS, default '127.0.0.1:26500')",
  },
  {
    name: 'audience',
    type: 'string',
    description: "Audience of the access token (ZEEBE_TOKEN_AUDIENCE, default the gateway's host)",
  },
  {
    name: 'authority',
    type: 'string',
    description:
      "Name that the gateway's certificate must have, if not its host's (ZEEBE_OVERRIDE_AUTHORITY)",
  },
  {
    name: 'authzUrl',
    type: 'string',
    description: 'URL of the OAuth token endpoint (ZEEBE_AUTHORIZATION_SERVER_URL)',
  },
  {
    name: 'certPath',
    type: 'string',
    description: 'File with the certificates to trust (ZEEBE_CA_CERTIFICATE_PATH)',
  },
  {
    name: 'clientCache',
    type: 'string',
    description:
      "File that caches access tokens (ZEEBE_CLIENT_CONFIG_PATH, default '~/.camunda/credentials')",
  },
  { name: 'clientId', type: 'string', description: 'Client id for access tokens (ZEEBE_CLIENT_ID)' },
  {
    name: 'clientSecret',
    type: 'string',
    description: 'Client secret for access tokens (ZEEBE_CLIENT_SECRET)',
  },
  {
    name: 'host',
    type: 'string',
    description: "Host of the gateway; overrides the address (ZEEBE_HOST, default '127.0.0.1')",
  },
  {
    name: 'insecure',
    type: 'bool',
    bare: 'true',
    description: 'Connect without encryption (ZEEBE_INSECURE_CONNECTION)',
  },
  {
    name: 'port',
    type: 'string',
    description: "Port of the gateway; overrides the address (ZEEBE_PORT, default '26500')",
  },
  {
    name: 'scope',
    type: 'string',
    description: 'Scope of the access token (ZEEBE_TOKEN_SCOPE)',
  },
  {
    name: 'requestTimeout',
    type: 'duration',
    default: DEFAULT_REQUEST_TIMEOUT_MS,
    description: 'How long a request may take, such as 300ms, 50s or 1m',
  },
];

/** The connection options for the gateway that the user has given. */
export interface GatewayOptions {
  readonly address: string | undefined;
  readonly host: string | undefined;
  readonly port: string | undefined;
  readonly restAddress: string | undefined;
  readonly isInsecure: boolean | undefined;
  readonly caCertificateFile: string | undefined;
  readonly authority: string | undefined;
  readonly oauth: OAuthOptions;
  readonly requestTimeoutMs: number;
}

/** Reads the connection options from the flags. */
export function gatewayOptions(flags: FlagValues): GatewayOptions {
  return {
    address: flags.optionalText('address'),
    host: flags.optionalText('host'),
    port: flags.optionalText('port'),
    restAddress: flags.optionalText('restAddress'),
    isInsecure: flags.optionalBoolean('insecure'),
    caCertificateFile: flags.optionalText('certPath'),
    authority: flags.optionalText('authority'),
    oauth: {
      clientId: flags.optionalText('clientId'),
      clientSecret: flags.optionalText('clientSecret'),
      audience: flags.optionalText('audience'),
      scope: flags.optionalText('scope'),
      authorizationUrl: flags.optionalText('authzUrl'),
      cacheFile: flags.optionalText('clientCache'),
    },
    requestTimeoutMs: flags.number('requestTimeout'),
  };
}

/** The behaviour of a command-line program where the user has given no option. */
export interface ClientDefaults {
  readonly userAgent: string;
  /** Whether connections to a gateway on this machine are unencrypted by default. Other connections always default to TLS. */
  readonly trustsLoopback: boolean;
  /** Whether long operations show their progress on a terminal. */
  readonly showsProgress: boolean;
  /** Whether workers explain the consequences of a failed job, which they look up in the REST API. */
  readonly explainsFailedJobs: boolean;
  /** Whether a command fails if it would reach a different server from the one that its flags name. */
  readonly checksAddresses: boolean;
  /** Whether a command that got no response asks the gateway about an outage. */
  readonly explainsOutages: boolean;
}

export const GREVY_CLIENT: ClientDefaults = {
  userAgent: `grevy/${GREVY_VERSION}`,
  trustsLoopback: true,
  showsProgress: true,
  explainsFailedJobs: true,
  checksAddresses: true,
  explainsOutages: true,
};

/**
 * Calls `use` with a client, and always closes the client afterwards.
 * @param protocol the protocol that the command uses
 * @throws UsageFailure if that protocol may lead to another server than the flags name
 */
export async function withClient<T>(
  options: GatewayOptions,
  defaults: ClientDefaults,
  use: (client: GrevyClient) => Promise<T>,
  protocol: Protocol = 'gRPC',
): Promise<T> {
  // The client is imported here, because commands that need no gateway start much faster without it.
  const { GrevyClient } = await import('@grevy/client');
  const client = new GrevyClient({
    ...clientOptionsOf(options, defaults),
    // Calls are not retried, so that the user sees a failure at once and decides what to do.
    retry: false,
  });
  try {
    if (
      defaults.checksAddresses &&
      (options.address || options.host || options.port || options.restAddress)
    ) {
      const { checkSameServer } = await import('./same-server.js');
      await checkSameServer(options, client, protocol);
    }
    return await use(client);
  } catch (error) {
    if (defaults.explainsOutages && isGatewayError(error))
      await diagnoseOutage(error, () => client.topology({ timeoutMs: OUTAGE_DIAGNOSIS_TIMEOUT_MS }));
    throw error;
  } finally {
    await client.close();
  }
}

export function clientOptionsOf(
  { isInsecure, ...settings }: GatewayOptions,
  defaults: ClientDefaults,
): ClientOptions {
  return {
    ...settings,
    tls: tlsOf(isInsecure, settings.caCertificateFile, defaults),
    userAgent: defaults.userAgent,
  };
}

/** Returns whether to use TLS, or undefined to leave that choice to the client. */
function tlsOf(
  isInsecure: boolean | undefined,
  caCertificateFile: string | undefined,
  { trustsLoopback }: ClientDefaults,
): boolean | undefined {
  if (isInsecure !== undefined) return !isInsecure;
  const isInsecureByVariable = process.env['ZEEBE_INSECURE_CONNECTION'] === 'true';
  // A user who names a CA certificate wants TLS, even for a gateway on this machine.
  if (trustsLoopback) return caCertificateFile === undefined || isInsecureByVariable ? undefined : true;
  return !isInsecureByVariable;
}
