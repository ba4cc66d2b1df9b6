/** The settings of a client: options, then environment variables, then defaults (spec 02 §1.1, §3.1). */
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
   * `host:port`, or `host` for port 26500; `grpc://` or `grpcs://` in front say whether the connection is encrypted.
   * Ignored when a host or a port is given here or by the environment.
   */
  readonly address?: string | undefined;
  readonly host?: string | undefined;
  readonly port?: string | number | undefined;
  /** Of the REST API, which `userTasks` calls, as in `http://localhost:8080`. By default port 8080 of the gateway's host; an in-process transport needs none. */
  readonly restAddress?: string | undefined;
  /** Whether the connection is encrypted. By default it is, but for addresses of this machine. */
  readonly tls?: boolean | undefined;
  /** PEM file with the certificates that sign the gateway's; the system's by default. */
  readonly caCertificateFile?: string | undefined;
  /** Name that the gateway's certificate must have, if it is not the host's. */
  readonly authority?: string | undefined;
  /** PEM files of the client's own certificate, for mutual TLS. */
  readonly clientCertificateFile?: string | undefined;
  readonly clientKeyFile?: string | undefined;
  /** How long a call may take, each attempt of it, in ms. */
  readonly requestTimeoutMs?: number | undefined;
  readonly keepAliveMs?: number | undefined;
  /** Tenant of calls that name none. */
  readonly tenantId?: string | undefined;
  readonly userAgent?: string | undefined;
  /** A cluster of Camunda's cloud, instead of an address; `oauth` has the client id and the secret. */
  readonly cloud?: CloudCluster | undefined;
  /** Largest message in either direction, in bytes. */
  readonly maxMessageSizeBytes?: number | undefined;
  /** Lifetime of published messages that name none, in ms. */
  readonly messageTimeToLiveMs?: number | undefined;
  readonly oauth?: OAuthOptions | undefined;
  /** Used instead of OAuth; by default `CAMUNDA_BASIC_AUTH_USERNAME` and `CAMUNDA_BASIC_AUTH_PASSWORD`, if there is no OAuth. */
  readonly basicAuth?: BasicAuthOptions | undefined;
  /** Used instead of both. */
  readonly credentials?: CredentialsProvider | undefined;
  /** How calls are made again when the gateway is busy or cannot be reached; `false`: not at all. */
  readonly retry?: Partial<RetryPolicy> | false | undefined;
  /** How variables are read and written; by default without losing a digit of an integer. */
  readonly jsonMapper?: JsonMapper | undefined;
  readonly tracing?: Tracing | undefined;
  readonly metrics?: ClientMetrics | undefined;
  /** What workers do when their own options say nothing. */
  readonly workerDefaults?: Partial<WorkerDefaults> | undefined;
  /**
   * Is told what no caller sees, such as that no gateway answers while calls go on trying. Printed to the error output by
   * default. Workers have an `onError` of their own.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
  /**
   * Who speaks HTTP/2 with the gateway: `own` (default), the client itself, for a fifth of the processor time, or `platform`,
   * which is `node:http2`. `ZEEBE_CLIENT_HTTP2` in the environment says the same.
   */
  readonly http2?: Http2Implementation | undefined;
  /** What carries the calls, instead of a connection to the address: see `inProcess`. */
  readonly transport?: Transport | undefined;
  /** Time, timers and randomness of retries and workers: for simulations. The platform's by default. */
  readonly runtime?: Runtime | undefined;
  /** The environment variables; those of the process by default. */
  readonly environment?: Environment;
}

export interface CloudCluster {
  readonly clusterId: string;
  /** `bru-2` by default. */
  readonly region?: string | undefined;
}

/** OAuth is used when there is a client id or a secret. */
export interface OAuthOptions {
  readonly clientId?: string | undefined;
  readonly clientSecret?: string | undefined;
  /** The gateway's host by default. */
  readonly audience?: string | undefined;
  readonly scope?: string | undefined;
  readonly authorizationUrl?: string | undefined;
  /** File that keeps tokens between runs. */
  readonly cacheFile?: string | undefined;
  readonly timeoutMs?: number | undefined;
}

/** Where a worker's own options say nothing. What is undefined is as JobWorkerOptions has it. */
export interface WorkerDefaults {
  readonly stream: boolean;
  /** Tenants whose jobs are taken. */
  readonly tenantIds: readonly string[] | undefined;
  readonly name?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly maxJobsActive?: number | undefined;
  readonly concurrency?: number | undefined;
  readonly pollIntervalMs?: number | undefined;
}

export interface TlsSettings {
  readonly caCertificateFile: string | undefined;
  readonly clientCertificateFile: string | undefined;
  readonly clientKeyFile: string | undefined;
  readonly authority: string | undefined;
}

export interface ClientSettings {
  readonly address: string;
  /** Undefined for a client with its own transport, unless the options name one. */
  readonly restAddress: string | undefined;
  /** Undefined: the connection is not encrypted. */
  readonly tls: TlsSettings | undefined;
  /** On the way to the address. */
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

export const CLIENT_VERSION = '1.7.0';
const CLOUD_DOMAIN = 'zeebe.camunda.io';
const DEFAULT_CLOUD_REGION = 'bru-2';
export const DEFAULT_AUTHORIZATION_URL = 'https://login.cloud.camunda.io/oauth/token/';

/**
 * @throws RangeError for an environment variable that is no number of milliseconds
 * @throws Error for a client id without a secret, or a secret without an id
 */
export function resolveSettings(options: ClientOptions): ClientSettings {
  const environment = options.environment ?? process.env;
  // A file of variables that Windows has saved leaves a carriage return behind each value.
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
    // Those of the process hold for clients with an environment of their own, too.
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
    },
    onError,
    runtime,
  };
}

/** @throws TypeError for another word */
function http2Of(text: string | undefined): Http2Implementation {
  if (text === undefined || text === 'own') return 'own';
  if (text === 'platform') return text;
  throw new TypeError(
    `Expected http2 (ZEEBE_CLIENT_HTTP2) to be own or platform, but was ${formatValue(text)}`,
  );
}

type Variable = (name: string) => string | undefined;

/** Host and port win over the address as soon as one of the four is set (spec 02 §1.1). */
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
  // Any other address would lead to another server than the transport does.
  if (nonEmpty(restAddress) !== undefined || transport !== undefined) return nonEmpty(restAddress);
  const named = fromEnvironment('ZEEBE_REST_ADDRESS') ?? fromEnvironment('CAMUNDA_REST_ADDRESS');
  if (named !== undefined) return named;
  return cloud === undefined
    ? `${isEncrypted ? 'https' : 'http'}://${addressOf(hostOf(address), DEFAULT_REST_PORT)}`
    : `https://${cloud.region ?? DEFAULT_CLOUD_REGION}.${CLOUD_DOMAIN}/${cloud.clusterId}`;
}

/** Kubernetes tells every container of a service named `zeebe` in this variable, as in `tcp://10.0.0.1:26500`. */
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

/** All clusters of the cloud have one audience. */
function audienceOf(address: string): string {
  const host = hostOf(address);
  return host.endsWith(`.${CLOUD_DOMAIN}`) ? CLOUD_DOMAIN : host;
}

/** Two settings of the reference's Java client: 5 s each; here both together bound the whole request. */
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

/** Separated by commas. */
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
