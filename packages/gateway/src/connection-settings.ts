/** Settings that limit the gateway's connections and requests (`network.*`, spec 01 §8.2 and §8.4). */
import { TrustedProxies } from './connections/trusted-proxies.js';
import { MAX_TIMER_MS } from './limits.js';

export interface ConnectionSettings {
  /** The HTTP/2 implementation: `platform` is `node:http2`, and `own` is `@grevy/http2` (ADR 29). */
  readonly http2: 'platform' | 'own';
  /** The shortest allowed interval between a client's pings, in ms. Clients that ping more often are disconnected. */
  readonly minKeepAliveIntervalMs: number;
  /** The maximum number of open connections. Further connections are closed immediately. */
  readonly maxConnections: number;
  /** The interval at which the gateway pings each connection, in ms. */
  readonly serverPingIntervalMs: number;
  /** How long the gateway waits for the response to its ping before it drops the connection, in ms. */
  readonly serverPingTimeoutMs: number;
  /** Time for a new connection to finish the handshakes of TLS and of HTTP/2, in ms. */
  readonly handshakeTimeoutMs: number;
  /** The maximum time from a request's headers to its last byte, in ms. The stream of a slower request is reset. */
  readonly requestReceiveTimeoutMs: number;
  /** The maximum total size of all requests that are being received or served. Requests beyond it are refused. */
  readonly maxRequestBytes: number;
  /**
   * The maximum total size of the responses that clients have not read yet. Beyond it, the connection with the most unread bytes
   * is closed.
   */
  readonly maxUnreadResponseBytes: number;
  /**
   * The addresses and ranges of reverse proxies whose `X-Forwarded-*` headers are trusted. This also applies to the REST port.
   */
  readonly trustedProxies?: readonly string[];
}

/**
 * Validates the connection settings.
 * @throws RangeError that names the invalid setting
 */
export function checkConnections(settings: ConnectionSettings): void {
  if (!(settings.minKeepAliveIntervalMs > 0))
    throw new RangeError('Minimum keep alive interval must be positive.');
  checkInteger('maxConnections', settings.maxConnections, Number.MAX_SAFE_INTEGER);
  checkInteger('serverPingInterval', settings.serverPingIntervalMs, MAX_TIMER_MS);
  checkInteger('serverPingTimeout', settings.serverPingTimeoutMs, MAX_TIMER_MS);
  checkInteger('handshakeTimeout', settings.handshakeTimeoutMs, MAX_TIMER_MS);
  checkInteger('requestReceiveTimeout', settings.requestReceiveTimeoutMs, MAX_TIMER_MS);
  checkInteger('maxRequestBytes', settings.maxRequestBytes, Number.MAX_SAFE_INTEGER);
  checkInteger('maxUnreadResponseBytes', settings.maxUnreadResponseBytes, Number.MAX_SAFE_INTEGER);
  TrustedProxies.of(settings);
}

function checkInteger(name: string, value: number, max: number): void {
  if (Number.isInteger(value) && value > 0 && value <= max) return;
  throw new RangeError(`network.${name} must be an integer from 1 to ${max}, but was ${value}`);
}
