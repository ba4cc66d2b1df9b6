/**
 * Keeps web pages of other sites away from the management port, which may have no token (ADR 273). A page can reach it under a
 * host name that the page's owner points to this machine (DNS rebinding), so only names that no stranger controls are served.
 */
import type { IncomingMessage } from 'node:http';
import { hostNameOf, isFromOtherOrigin, isOwnHostName, isPrivateName } from '@grevy/runtime';
import { type Endpoint, type ManagementResponse, problem } from './endpoint.js';

export interface SiteGuardSettings {
  /** The host names under which the port may be reached, besides localhost and IP addresses. */
  readonly hostNames: readonly string[];
  /** Whether the port listens on a loopback address only. */
  readonly isLoopback: boolean;
}

/** The response for a request that may not reach the endpoint; undefined if it may. */
export function rejectionOfSite(
  request: IncomingMessage,
  endpoint: Endpoint | undefined,
  settings: SiteGuardSettings,
): ManagementResponse | undefined {
  const { method, headers } = request;
  if (!isServedHost(request, endpoint, settings)) {
    const message =
      `The management port does not accept this request for the host name '${headers.host ?? ''}'. ` +
      'Use localhost or an address, or add the name to the setting grevy.rest.hostNames.';
    return problem(403, message);
  }
  if (method !== 'GET' && method !== 'HEAD' && isFromOtherOrigin(headers)) {
    return problem(403, 'A page of another origin may not change anything here.');
  }
  return undefined;
}

/**
 * The addresses that count as this machine. The rest of 127.0.0.0/8 does not, because a service mesh forwards remote requests
 * from 127.0.0.6.
 */
const OWN_ADDRESSES: ReadonlySet<string | undefined> = new Set(['127.0.0.1', '::ffff:127.0.0.1', '::1']);
const PROXY_HEADERS = ['forwarded', 'x-forwarded-for', 'x-real-ip', 'via'];

export function isFromThisMachine({ socket, headers }: IncomingMessage): boolean {
  return (
    OWN_ADDRESSES.has(socket.remoteAddress) && PROXY_HEADERS.every((name) => headers[name] === undefined)
  );
}

function isServedHost(
  { headers }: IncomingMessage,
  endpoint: Endpoint | undefined,
  { hostNames, isLoopback }: SiteGuardSettings,
): boolean {
  // A request without a `Host` header is allowed: the health checks of load balancers use HTTP/1.0 and send none, whereas
  // browsers always do.
  if (headers.host === undefined) return true;
  const name = hostNameOf(headers.host);
  if (name === undefined) return false;
  if (isOwnHostName(name, hostNames)) return true;
  if (isLoopback) return false;
  const isBrowser = headers.origin !== undefined || headers['user-agent']?.startsWith('Mozilla/') === true;
  return isPrivateName(name) || (endpoint?.isMonitoring === true && !isBrowser);
}
