/** The settings of a client: options, then environment variables, then defaults (spec 02 §1.1, §3.1). */
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import type { Runtime } from '@grevy/protocol';
import { exponentialBackoffBy } from './backoff.js';
import {
  type BasicAuthOptions,
  basicCredentials,
  basicCredentialsOfEnvironment,
} from './basic-credentials.js';
import type { CredentialsProvider } from './credentials-provider.js';
import { errorOutput } from './error-output.js';
import {
  DEFAULT_HOST,
  DEFAULT_PORT,
  DEFAULT_REST_PORT,
  addressOf,
  hostOf,
  isLoopback,
  withPort,
  withoutScheme,
  type SchemedAddress,
} from './gateway-address.js';
import { proxyFor, type Proxy } from './grpc/proxy.js';
import type { ClientMetrics, Tracing } from './instrumentation.js';
import { EXACT_JSON, type JsonMapper } from './json-mapper.js';
import {
  DEFAULT_KEEP_ALIVE_MS,
  DEFAULT_MESSAGE_TIME_TO_LIVE_MS,
  DEFAULT_REQUEST_TIMEOUT_MS,
  DEFAULT_TOKEN_TIMEOUT_MS,
  MAX_MESSAGE_SIZE_BYTES,
} from './limits.js';
import { OAuthCredentials } from './oauth/oauth-credentials.js';
import { DEFAULT_TOKEN_CACHE_FILE } from './oauth/token-cache.js';
import { PLATFORM_RUNTIME } from './platform-runtime.js';
import { DEFAULT_RETRY_POLICY, retryPolicy, type RetryPolicy } from './retry-policy.js';
import { formatValue } from './format-value.js';
import type { Transport } from './transport.js';

export type Environment = Readonly<Record<string, string | undefined>>;

export type Http2Implementation = 'own' | 'platform';

export interface ClientOptions {
  /**
   * The gateway's address: `host:port`, or `host` for port 26500. The prefix `grpc://` or `grpcs://` turns TLS off or on. The
   * address is ignored if the options or the environment set a host or a port.
   */
  readonly address?: string | undefined;
  readonly host?: string | undefined;
  readonly port?: string | number | undefined;
  /**
   * The address of the REST API, such as `http://localhost:8080`, which `userTasks` uses. The default is port 8080 of the
   * gateway's host. An in-process transport needs no address.
   */
  readonly restAddress?: string | undefined;
  /** Whether the connection is encrypted. The default is true, except for addresses of the local machine. */
  readonly tls?: boolean | undefined;
  /** A PEM file with the CA certificates that verify the gateway. By default the system's CAs are used. */
  readonly caCertificateFile?: string | undefined;
  /** The name that the gateway's certificate must have, if it differs from the host name. */
  readonly authority?: string | undefined;
  /** PEM files of the client's own certificate, for mutual TLS. */
  readonly clientCertificateFile?: string | undefined;
  readonly clientKeyFile?: string | undefined;
  /** The timeout for each attempt of a call, in ms. */
  readonly requestTimeoutMs?: number | undefined;
  readonly keepAliveMs?: number | undefined;
  /** The tenant for calls that do not specify a tenant. */
  readonly tenantId?: string | undefined;
  readonly userAgent?: string | undefined;
  /** A cluster in Camunda's cloud to use instead of an address. Its client id and secret go into `oauth`. */
  readonly cloud?: CloudCluster | undefined;
  /** Largest message in either direction, in bytes. */
  readonly maxMessageSizeBytes?: number | undefined;
  /** The default time to live of published messages, in ms. */
  readonly messageTimeToLiveMs?: number | undefined;
  readonly oauth?: OAuthOptions | undefined;
  /**
   * Basic credentials, which take precedence over OAuth. If OAuth is not configured, they default to
   * `CAMUNDA_BASIC_AUTH_USERNAME` and `CAMUNDA_BASIC_AUTH_PASSWORD`.
   */
  readonly basicAuth?: BasicAuthOptions | undefined;
  /** A custom credentials provider, which takes precedence over `oauth` and `basicAuth`. */
  readonly credentials?: CredentialsProvider | undefined;
  /** How calls are retried when the gateway is busy or unreachable. `false` turns retries off. */
  readonly retry?: Partial<RetryPolicy> | false | undefined;
  /** Converts variables to and from JSON. The default mapper keeps every digit of an integer. */
  readonly jsonMapper?: JsonMapper | undefined;
  readonly tracing?: Tracing | undefined;
  readonly metrics?: ClientMetrics | undefined;
  /** The defaults for options that a worker does not set. */
  readonly workerDefaults?: Partial<WorkerDefaults> | undefined;
  /**
   * Receives errors that reach no caller, such as an unreachable gateway while calls are being retried. By default they are
   * printed to stderr. It also receives the errors of each worker that has no `onError` of its own.
   */
  readonly onError?: ((error: unknown, job?: ActivatedJob) => void) | undefined;
  /**
   * The HTTP/2 implementation: `own` (the default) is the client's, which needs a fifth of the CPU time, and `platform` is
   * `node:http2`. The environment variable `ZEEBE_CLIENT_HTTP2` also sets this option.
   */
  readonly http2?: Http2Implementation | undefined;
  /** A transport to use instead of a connection to the address. See `inProcess`. */
  readonly transport?: Transport | undefined;
  /** The clock, timers and randomness for retries and workers. Simulations replace the default, which is the platform's. */
  readonly runtime?: Runtime | undefined;
  /** The environment variables to read. The default is `process.env`. */
  readonly environment?: Environment;
}

export interface CloudCluster {
  readonly clusterId: string;
  /** The cluster's region. The default is `bru-2`. */
  readonly region?: string | undefined;
}

/** OAuth is used when there is a client id or a secret. */
export interface OAuthOptions {
  readonly clientId?: string | undefined;
  readonly clientSecret?: string | undefined;
  /** The token's audience. The default is the gateway's host. */
  readonly audience?: string | undefined;
  readonly scope?: string | undefined;
  readonly authorizationUrl?: string | undefined;
  /** File that keeps tokens between runs. */
  readonly cacheFile?: string | undefined;
  readonly timeoutMs?: number | undefined;
}

/** The defaults for options that a worker does not set. An undefined field keeps the default of `JobWorkerOptions`. */
export interface WorkerDefaults {
  readonly stream: boolean;
  /** The tenants whose jobs the workers activate. */
  readonly tenantIds: readonly string[] | undefined;
  readonly name?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly maxJobsActive?: number | undefined;
  readonly concurrency?: number | undefined;
  readonly pollIntervalMs?: number | undefined;
  /** The default is the client's `onError`. */
  readonly onError?: ((error: unknown, job: ActivatedJob | undefined) => void) | undefined;
}

export interface TlsSettings {
  readonly caCertificateFile: string | undefined;
  readonly clientCertificateFile: string | undefined;
  readonly clientKeyFile: string | undefined;
  readonly authority: string | undefined;
}

export interface ClientSettings {
  readonly address: string;
  /** The address of the REST API. It is undefined if the client has a custom transport and no `restAddress` option. */
  readonly restAddress: string | undefined;
  /** The TLS settings, or undefined if the connection is not encrypted. */
  readonly tls: TlsSettings | undefined;
  /** The HTTP proxy through which the gateway is reached, if any. */
  readonly proxy: Proxy | undefined;
  readonly http2: Http2Implementation;
  readonly requestTimeoutMs: number;
  readonly keepAliveMs: number;
  readonly maxMessageSizeBytes: number;
  readonly messageTimeToLiveMs: number;
  readonly tenantId: string | undefined;
  readonly userAgent: string;
  readonly credentials: CredentialsProvider | undefined;
  readonly retry: RetryPolicy;
  readonly jsonMapper: JsonMapper;
  readonly tracing: Tracing;
  readonly metrics: ClientMetrics;
  readonly workerDefaults: WorkerDefaults;
  readonly onError: (error: unknown) => void;
  readonly runtime: Runtime;
}

export const CLIENT_VERSION = '2.2.0';
const CLOUD_DOMAIN = 'zeebe.camunda.io';
const DEFAULT_CLOUD_REGION = 'bru-2';
export const DEFAULT_AUTHORIZATION_URL = 'https://login.cloud.camunda.io/oauth/token/';

/**
 * Resolves a client's settings from its options, the environment and the defaults.
 * @throws RangeError if an environment variable for a duration is not a number of milliseconds
 * @throws Error for a client id without a secret, or a secret without an id
 */
export function resolveSettings(options: ClientOptions): ClientSettings {
  const environment = options.environment ?? process.env;
  // Values are trimmed, because an environment file that was saved on Windows leaves a carriage return after each value.
  const fromEnvironment = (name: string): string | undefined => nonEmpty(environment[name]?.trim());
  const { address, isEncrypted: isEncryptedByScheme } = resolveAddress(options, fromEnvironment);
  const runtime = options.runtime ?? PLATFORM_RUNTIME;
  const onError = options.onError ?? errorOutput(runtime);
  const isEncrypted =
    options.tls ?? isEncryptedByScheme ?? defaultTls(address, fromEnvironment('ZEEBE_INSECURE_CONNECTION'));
  return {
    address,
    restAddress: resolveRestAddress(options, fromEnvironment, address, isEncrypted),
    tls: isEncrypted
      ? {
          caCertificateFile: options.caCertificateFile ?? fromEnvironment('ZEEBE_CA_CERTIFICATE_PATH'),
          clientCertificateFile: options.clientCertificateFile,
          clientKeyFile: options.clientKeyFile,
          authority: options.authority ?? fromEnvironment('ZEEBE_OVERRIDE_AUTHORITY'),
        }
      : undefined,
    // The process's proxy variables also apply to a client that was given its own environment.
    proxy: proxyFor(address, (name) => fromEnvironment(name) ?? nonEmpty(process.env[name])),
    http2: http2Of(options.http2 ?? fromEnvironment('ZEEBE_CLIENT_HTTP2')),
    requestTimeoutMs: options.requestTimeoutMs ?? DEFAULT_REQUEST_TIMEOUT_MS,
    keepAliveMs:
      options.keepAliveMs ??
      milliseconds('ZEEBE_KEEP_ALIVE', fromEnvironment('ZEEBE_KEEP_ALIVE')) ??
      DEFAULT_KEEP_ALIVE_MS,
    maxMessageSizeBytes: options.maxMessageSizeBytes ?? MAX_MESSAGE_SIZE_BYTES,
    messageTimeToLiveMs: options.messageTimeToLiveMs ?? DEFAULT_MESSAGE_TIME_TO_LIVE_MS,
    tenantId: options.tenantId ?? fromEnvironment('ZEEBE_DEFAULT_TENANT_ID'),
    userAgent: options.userAgent ?? `grevy-client/${CLIENT_VERSION}`,
    credentials:
      options.credentials ??
      (options.basicAuth && basicCredentials(options.basicAuth)) ??
      oauthCredentials(options.oauth ?? {}, address, fromEnvironment, onError) ??
      basicCredentialsOfEnvironment(environment),
    retry: retryPolicy(options.retry, {
      ...DEFAULT_RETRY_POLICY,
      backoff: exponentialBackoffBy(() => runtime.random()),
    }),
    jsonMapper: options.jsonMapper ?? EXACT_JSON,
    tracing: options.tracing ?? {},
    metrics: options.metrics ?? {},
    workerDefaults: {
      stream: fromEnvironment('ZEEBE_CLIENT_WORKER_STREAM_ENABLED') === 'true',
      tenantIds: list(fromEnvironment('ZEEBE_DEFAULT_JOB_WORKER_TENANT_IDS')),
      ...options.workerDefaults,
      onError: options.workerDefaults?.onError ?? options.onError,
    },
    onError,
    runtime,
  };
}

/**
 * Parses the option `http2`, which defaults to `own`.
 * @throws TypeError unless the text is `own`, `platform` or undefined
 */
function http2Of(text: string | undefined): Http2Implementation {
  if (text === undefined || text === 'own') return 'own';
  if (text === 'platform') return text;
  throw new TypeError(
    `Expected http2 (ZEEBE_CLIENT_HTTP2) to be own or platform, but was ${formatValue(text)}`,
  );
}

type Variable = (name: string) => string | undefined;

/** Returns the gateway's address. A host or port in the options or the environment overrides the address (spec 02 §1.1). */
function resolveAddress(options: ClientOptions, fromEnvironment: Variable): SchemedAddress {
  const host = nonEmpty(options.host) ?? fromEnvironment('ZEEBE_HOST');
  const port = nonEmpty(options.port?.toString()) ?? withoutServiceLink(fromEnvironment('ZEEBE_PORT'));
  if (host !== undefined || port !== undefined) {
    return { address: addressOf(host ?? DEFAULT_HOST, port ?? DEFAULT_PORT), isEncrypted: undefined };
  }
  const { address, isEncrypted } = withoutScheme(
    nonEmpty(options.address) ??
      (options.cloud === undefined ? undefined : cloudAddress(options.cloud)) ??
      fromEnvironment('ZEEBE_GRPC_ADDRESS') ??
      fromEnvironment('ZEEBE_ADDRESS') ??
      DEFAULT_HOST,
  );
  return { address: withPort(address), isEncrypted };
}

function resolveRestAddress(
  { restAddress, transport, cloud }: ClientOptions,
  fromEnvironment: Variable,
  address: string,
  isEncrypted: boolean,
): string | undefined {
  // A custom transport gets no default REST address, because that address would lead to a different server.
  if (nonEmpty(restAddress) !== undefined || transport !== undefined) return nonEmpty(restAddress);
  const named = fromEnvironment('ZEEBE_REST_ADDRESS') ?? fromEnvironment('CAMUNDA_REST_ADDRESS');
  if (named !== undefined) return named;
  return cloud === undefined
    ? `${isEncrypted ? 'https' : 'http'}://${addressOf(hostOf(address), DEFAULT_REST_PORT)}`
    : `https://${cloud.region ?? DEFAULT_CLOUD_REGION}.${CLOUD_DOMAIN}/${cloud.clusterId}`;
}

/** Ignores a value such as `tcp://10.0.0.1:26500`. Kubernetes puts it into `ZEEBE_PORT` if a service is named `zeebe`. */
function withoutServiceLink(port: string | undefined): string | undefined {
  return port !== undefined && /^(tcp|udp|sctp):\/\//i.test(port) ? undefined : port;
}

function cloudAddress({ clusterId, region = DEFAULT_CLOUD_REGION }: CloudCluster): string {
  return `${clusterId}.${region}.${CLOUD_DOMAIN}:443`;
}

function defaultTls(address: string, isInsecure: string | undefined): boolean {
  return isInsecure === undefined ? !isLoopback(address) : isInsecure !== 'true';
}

function oauthCredentials(
  options: OAuthOptions,
  address: string,
  fromEnvironment: Variable,
  onError: (error: unknown) => void,
): CredentialsProvider | undefined {
  const clientId = nonEmpty(options.clientId) ?? fromEnvironment('ZEEBE_CLIENT_ID');
  const clientSecret = nonEmpty(options.clientSecret) ?? fromEnvironment('ZEEBE_CLIENT_SECRET');
  if (clientId === undefined && clientSecret === undefined) return undefined;
  if (clientId === undefined) throw new Error('expected to find non-empty client id');
  if (clientSecret === undefined) throw new Error('expected to find non-empty client secret');
  return new OAuthCredentials({
    clientId,
    clientSecret,
    audience: nonEmpty(options.audience) ?? fromEnvironment('ZEEBE_TOKEN_AUDIENCE') ?? audienceOf(address),
    scope: nonEmpty(options.scope) ?? fromEnvironment('ZEEBE_TOKEN_SCOPE'),
    authorizationUrl:
      nonEmpty(options.authorizationUrl) ??
      fromEnvironment('ZEEBE_AUTHORIZATION_SERVER_URL') ??
      DEFAULT_AUTHORIZATION_URL,
    cacheFile:
      nonEmpty(options.cacheFile) ??
      fromEnvironment('ZEEBE_CLIENT_CONFIG_PATH') ??
      nonEmpty(DEFAULT_TOKEN_CACHE_FILE),
    timeoutMs:
      options.timeoutMs ??
      milliseconds('ZEEBE_AUTH_REQUEST_TIMEOUT', fromEnvironment('ZEEBE_AUTH_REQUEST_TIMEOUT')) ??
      connectAndReadTimeoutMs(fromEnvironment) ??
      DEFAULT_TOKEN_TIMEOUT_MS,
    onError,
  });
}

/** Returns the default OAuth audience for an address. All clusters in Camunda's cloud share one audience. */
function audienceOf(address: string): string {
  const host = hostOf(address);
  return host.endsWith(`.${CLOUD_DOMAIN}`) ? CLOUD_DOMAIN : host;
}

/**
 * Returns the timeout of a token request: the sum of the connect and read timeouts that Zeebe's Java client reads from the
 * environment. Each defaults to 5 s.
 */
function connectAndReadTimeoutMs(fromEnvironment: Variable): number | undefined {
  const [connectMs, readMs] = ['ZEEBE_AUTH_CONNECT_TIMEOUT', 'ZEEBE_AUTH_READ_TIMEOUT'].map((name) =>
    milliseconds(name, fromEnvironment(name)),
  );
  if (connectMs === undefined && readMs === undefined) return undefined;
  return (connectMs ?? DEFAULT_TOKEN_TIMEOUT_MS / 2) + (readMs ?? DEFAULT_TOKEN_TIMEOUT_MS / 2);
}

function nonEmpty(text: string | undefined): string | undefined {
  return text === '' ? undefined : text;
}

/** Splits a comma-separated list. */
function list(text: string | undefined): readonly string[] | undefined {
  return text
    ?.split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

function milliseconds(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,15}$/.test(text)) {
    throw new RangeError(`Expected the variable ${name} to be a number of milliseconds, but was "${text}"`);
  }
  return Number(text);
}
