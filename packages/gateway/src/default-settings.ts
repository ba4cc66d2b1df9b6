/**
 * The defaults of the gateway's settings (spec 01 §8.2). The table of all settings imports this file, so keep its own imports
 * small.
 */
import { type IdentitySettings, NO_AUTHENTICATION } from './auth/authentication-settings.js';
import type { ConnectionSettings } from './connection-settings.js';
import type { GatewaySettings } from './settings.js';

const MEGABYTE = 1024 * 1024;

export const DEFAULT_CONNECTION_SETTINGS: ConnectionSettings = {
  http2: 'own',
  minKeepAliveIntervalMs: 30_000,
  maxConnections: 10_000,
  // The interval is long because a client may be paused for a long time, at a breakpoint or on a sleeping laptop (spec 01 §8.4).
  serverPingIntervalMs: 7_200_000,
  serverPingTimeoutMs: 20_000,
  handshakeTimeoutMs: 10_000,
  requestReceiveTimeoutMs: 30_000,
  maxRequestBytes: 256 * MEGABYTE,
  maxUnreadResponseBytes: 256 * MEGABYTE,
};

export const DEFAULT_SETTINGS: GatewaySettings = {
  gatewayVersion: '8.3.13',
  drainsOverGrpc: false,
  clusterId: 'zeebe-cluster',
  requestTimeoutMs: 15_000,
  maxMessageSizeBytes: 4 * MEGABYTE,
  longPolling: { enabled: true, timeoutMs: 10_000, probeTimeoutMs: 10_000, minEmptyResponses: 3 },
  multiTenancyEnabled: false,
  authentication: NO_AUTHENTICATION,
  connections: DEFAULT_CONNECTION_SETTINGS,
};

/** The defaults of the authentication mode `identity`. There is no default issuer. */
export const DEFAULT_IDENTITY: Omit<IdentitySettings, 'issuerBackendUrl'> = {
  issuer: undefined,
  jwksUrl: undefined,
  audience: 'zeebe-api',
  clockSkewMs: 5_000,
  tenants: { claim: 'tenants', ofClients: {} },
  baseUrl: undefined,
  tenantLookupTimeoutMs: 5_000,
};

export const DEFAULT_SECRET_CACHE_TTL_MS = 20_000;

export const DEFAULT_PEOPLE_RETENTION_MS = 180 * 86_400_000;
