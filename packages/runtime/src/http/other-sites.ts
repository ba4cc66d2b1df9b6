/**
 * Recognizes requests that web pages of other sites make. A browser can reach a port for any page: directly, or by a host
 * name that the page's owner points to the server's address (DNS rebinding).
 */
import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { rememberLast } from './remember-last.js';

const parseHostName = rememberLast((host) => {
  const address = `http://${host}`;
  return URL.canParse(address) ? new URL(address).hostname.toLowerCase().replace(/\.$/, '') : undefined;
});

const isAddress = rememberLast((name) => isIP(name.replace(/^\[|\]$/g, '')) !== 0);

/** The name in a `Host` header, in lower case and without port; undefined if it has none. */
export function hostNameOf(host: string | undefined): string | undefined {
  return host === undefined ? undefined : parseHostName(host);
}

/** Returns whether the name is safe from DNS rebinding: it is `localhost`, an IP address, or one of the configured names. */
export function isOwnHostName(name: string, hostNames: readonly string[]): boolean {
  return (
    name === 'localhost' ||
    name.endsWith('.localhost') ||
    isAddress(name) ||
    hostNames.some((each) => each.toLowerCase() === name)
  );
}

/**
 * Returns whether a browser sent the request for a page of another origin. Other clients do not send the headers that show this.
 */
export function isFromOtherOrigin({ origin, host, 'sec-fetch-site': site }: IncomingHttpHeaders): boolean {
  // `Sec-Fetch-Site` is reliable even if a proxy has rewritten `Host`.
  if (site === 'same-origin') return false;
  if (site === 'cross-site' || site === 'same-site') return true;
  return origin !== undefined && (!URL.canParse(origin) || new URL(origin).host !== host);
}

/** Domains of Kubernetes, container engines and local networks, in which nobody can register a public name. */
const PRIVATE_DOMAINS = ['.svc', '.local', '.internal', '.home.arpa'];

/**
 * Returns whether a name is in a private domain, or looks like a Docker Compose service (no domain) or network (an underscore).
 */
export function isPrivateName(name: string): boolean {
  return /^[^.]+$|_[^.]*$/.test(name) || PRIVATE_DOMAINS.some((domain) => name.endsWith(domain));
}
