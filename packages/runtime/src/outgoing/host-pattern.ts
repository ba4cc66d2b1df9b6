/** `HOST[:PORT]` as operators list it: a name, `*.example.com`, an IP address, or a range such as `10.0.0.0/8`. */
import { domainToASCII } from 'node:url';
import { type IpRange, isInRange, kindOf, parseIp, parseIpRange } from './ip-address.js';

export interface HostPattern {
  readonly host: string | IpRange;
  /** The port, or undefined if the pattern matches every port. */
  readonly port: number | undefined;
}

export interface Endpoint {
  /** A name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
}

/**
 * Parses `HOST[:PORT]`.
 * @throws TypeError if the host is not a name, a wildcard, an IP address or a range, or the port is invalid
 */
export function parseHostPattern(text: string): HostPattern {
  const withoutPort = parseIpRange(text);
  if (withoutPort !== undefined) return { host: withoutPort, port: undefined };
  const [, bracketed, plain, digits] = /^(?:\[(.+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const name = normalHost(plain ?? '');
  const host = parseIpRange(bracketed ?? plain ?? '') ?? name;
  const port = digits === undefined ? undefined : Number(digits);
  const isHost = typeof host !== 'string' || (/^(\*\.)?[\w.-]+$/.test(name) && !plain?.includes('/'));
  if (!isHost || port === 0 || (port ?? 0) > 65_535) {
    throw new TypeError(
      `Expected HOST or HOST:PORT, such as erp.internal:8443, *.example.com or 10.0.0.0/8, but got '${text}'.`,
    );
  }
  return { host, port };
}

/**
 * Returns whether an endpoint matches the pattern.
 * @param address the resolved IP address of the host. If it is omitted, a range matches only a host that is an IP address.
 */
export function matchesHost(pattern: HostPattern, endpoint: Endpoint, address = endpoint.host): boolean {
  if (pattern.port !== undefined && pattern.port !== endpoint.port) return false;
  if (typeof pattern.host !== 'string') {
    const ip = parseIp(address);
    return ip !== undefined && isInRange(ip, pattern.host);
  }
  const literal = parseIp(endpoint.host);
  if (literal !== undefined) return pattern.host === 'localhost' && kindOf(literal) === 'loopback';
  const name = normalHost(endpoint.host);
  return pattern.host.startsWith('*.') ? name.endsWith(pattern.host.slice(1)) : name === pattern.host;
}

export function endpointOf(url: URL): Endpoint {
  const defaultPort = url.protocol === 'https:' ? 443 : 80;
  return {
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: url.port === '' ? defaultPort : Number(url.port),
  };
}

export function formatEndpoint({ host, port }: Endpoint): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

function normalHost(name: string): string {
  return domainToASCII(name).replace(/\.$/, '');
}
