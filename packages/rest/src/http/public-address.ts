/** The server as a browser sees it. Every URL, redirect and cookie that the server makes for itself starts here (ADR 156). */
import type { IncomingMessage } from 'node:http';
import type { TrustedProxies } from '@grevy/gateway';
import { isPathPrefix, rememberLast } from '@grevy/runtime';

export interface PublicAddressSettings {
  /** The URL under which browsers reach the server; undefined: as each browser has asked for it. */
  readonly serverAddress?: string | undefined;
  /** What all paths on the port begin with, such as `/orchestration`, without a slash at its end. */
  readonly contextPath?: string | undefined;
}

export interface PublicAddress {
  /** Such as `https://example.com`. */
  readonly origin: string;
  /** What comes before the server's own paths in redirects and in the paths of cookies. */
  readonly basePath: string;
  /** Both together, without a slash at the end. */
  readonly baseUrl: string;
  /** Whether the browser uses TLS, to this server or to a proxy in front of it. */
  readonly isEncrypted: boolean;
}

const originOf = rememberLast((url) => (URL.canParse(url) ? new URL(url).origin : undefined));

export function publicAddressOf(
  request: IncomingMessage,
  { serverAddress, contextPath = '' }: PublicAddressSettings,
  proxies: TrustedProxies,
): PublicAddress {
  const requested = requestedAddressOf(request, contextPath, proxies);
  if (serverAddress === undefined) return requested;
  const { origin, pathname } = new URL(serverAddress);
  // A page that was opened past the proxy, as through a forwarded port, needs cookies for the address that it has.
  if (request.headers.origin === requested.origin && origin !== requested.origin) return requested;
  return addressOf(origin, pathname.replace(/\/+$/, '') || requested.basePath);
}

function requestedAddressOf(
  { headers, socket }: IncomingMessage,
  contextPath: string,
  proxies: TrustedProxies,
): PublicAddress {
  const forwarded = proxies.has(socket.remoteAddress) ? headers : {};
  // Anybody may say this: it only makes the sender's own cookies and links stricter.
  const isEncrypted = 'encrypted' in socket || firstOf(headers['x-forwarded-proto']) === 'https';
  const scheme = isEncrypted ? 'https' : 'http';
  const url = `${scheme}://${firstOf(forwarded['x-forwarded-host']) ?? headers.host ?? ''}`;
  const prefix = firstOf(forwarded['x-forwarded-prefix'])?.replace(/\/+$/, '') ?? '';
  const origin = originOf(url) ?? `${scheme}://localhost`;
  return addressOf(origin, (isPathPrefix(prefix) ? prefix : '') + contextPath);
}

function addressOf(origin: string, basePath: string): PublicAddress {
  return { origin, basePath, baseUrl: origin + basePath, isEncrypted: origin.startsWith('https:') };
}

/** In a chain of proxies, the first value is from the one that the browser has reached. */
function firstOf(header: string | readonly string[] | undefined): string | undefined {
  return header?.toString().split(',')[0]?.trim();
}
