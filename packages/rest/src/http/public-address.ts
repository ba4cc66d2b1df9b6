/**
 * Determines the address under which a browser reaches the server. All of the server's own URLs, redirects and cookies are built
 * from it (ADR 156).
 */
import type { IncomingMessage } from 'node:http';
import type { TrustedProxies } from '@grevy/gateway';
import { isPathPrefix, rememberLast } from '@grevy/runtime';

export interface PublicAddressSettings {
  /** The URL under which browsers reach the server. If it is undefined, the URL of each request is used. */
  readonly serverAddress?: string | undefined;
  /** The prefix of all paths on the port, such as `/orchestration`, without a trailing slash. */
  readonly contextPath?: string | undefined;
}

export interface PublicAddress {
  /** The origin, such as `https://example.com`. */
  readonly origin: string;
  /** The prefix of the server's own paths in redirects and in the paths of cookies. */
  readonly basePath: string;
  /** The origin followed by the base path, without a trailing slash. */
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
  // If the page was opened directly instead of through the configured address, for example through a forwarded port, its own
  // address is used. Its cookies would not work otherwise.
  if (request.headers.origin === requested.origin && origin !== requested.origin) return requested;
  return addressOf(origin, pathname.replace(/\/+$/, '') || requested.basePath);
}

function requestedAddressOf(
  { headers, socket }: IncomingMessage,
  contextPath: string,
  proxies: TrustedProxies,
): PublicAddress {
  const forwarded = proxies.has(socket.remoteAddress) ? headers : {};
  // `x-forwarded-proto` is accepted even from an untrusted sender. A false `https` only affects that sender, who then gets secure
  // cookies and HTTPS links.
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

/** Returns the first value of a header. In a chain of proxies, it comes from the proxy that the browser has reached. */
function firstOf(header: string | readonly string[] | undefined): string | undefined {
  return header?.toString().split(',')[0]?.trim();
}
