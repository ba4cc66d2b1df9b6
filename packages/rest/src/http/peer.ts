/**
 * Determines where a request comes from, for the limits on password guessing and for operations that only the server's own
 * machine may call.
 */
import type { IncomingMessage } from 'node:http';
import { hasProxyHeader, type Peer, type TrustedProxies } from '@grevy/gateway';
import { hostNameOf, isOwnHostName } from '@grevy/runtime';
import type { PublicAddressSettings } from './public-address.js';

const LOOPBACK = /^(::1|(::ffff:)?127\.[\d.]+)$/;

export function peerOf({ socket, headers }: IncomingMessage, proxies: TrustedProxies): Peer {
  const address = proxies.clientAddress(socket.remoteAddress ?? '', headers['x-forwarded-for']?.toString());
  return { address, connection: socket };
}

/**
 * Returns whether the request comes directly from this machine. A request that may have passed a proxy does not count, because a
 * local proxy forwards requests from anywhere.
 */
export function isFromThisMachine(
  { socket, headers, httpVersion }: IncomingMessage,
  { serverAddress }: PublicAddressSettings,
  proxies: TrustedProxies,
): boolean {
  // Check the host name, because a page of another site can reach this machine under its own name (DNS rebinding).
  const hostName = hostNameOf(headers.host);
  if (hostName === undefined || !isOwnHostName(hostName, [])) return false;
  // A proxy on this machine may forward a request without adding a header, and the request then seems to come from the loopback
  // address. Such a request does not count as local in two likely cases: it uses HTTP/1.0, as nginx does by default, or the
  // server has a public address but no trusted proxies.
  if (httpVersion === '1.0' || (serverAddress !== undefined && proxies.isEmpty)) return false;
  return LOOPBACK.test(socket.remoteAddress ?? '') && !hasProxyHeader((name) => headers[name]);
}
