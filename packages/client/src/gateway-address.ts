/** Addresses of gateways: `host:port`, with brackets around an IPv6 host. */

export const DEFAULT_PORT = '26500';
export const DEFAULT_REST_PORT = '8080';
export const DEFAULT_HOST = '127.0.0.1';

/** An address, and the choice of encryption that its URL scheme implies. */
export interface SchemedAddress {
  readonly address: string;
  /** Whether the scheme implies TLS, or undefined if the address has no scheme. */
  readonly isEncrypted: boolean | undefined;
}

const SCHEMES: ReadonlyMap<string, boolean> = new Map([
  ['grpc', false],
  ['http', false],
  ['grpcs', true],
  ['https', true],
]);

/**
 * Removes the scheme (`grpc://`, `grpcs://`, `http://` or `https://`) and any path from an address.
 * @throws RangeError for another scheme
 */
export function withoutScheme(text: string): SchemedAddress {
  const [, scheme, address = ''] = /^([a-z][a-z\d+.-]*):\/\/([^/]*)/i.exec(text) ?? [];
  if (scheme === undefined) return { address: text, isEncrypted: undefined };
  const isEncrypted = SCHEMES.get(scheme.toLowerCase());
  if (isEncrypted === undefined) {
    throw new RangeError(
      `Expected the address "${text}" to begin with ${[...SCHEMES.keys()].join('://, ')}:// or no scheme`,
    );
  }
  return { address, isEncrypted };
}

/** Appends `:26500` to an address that has no port. */
export function withPort(address: string): string {
  return /:\d*$/.test(address) && !isBareIpv6(address)
    ? address
    : `${isBareIpv6(address) ? `[${address}]` : address}:${DEFAULT_PORT}`;
}

export function addressOf(host: string, port: string): string {
  return `${isBareIpv6(host) ? `[${host}]` : host}:${port}`;
}

/** Host of an address, without brackets. */
export function hostOf(address: string): string {
  return withPort(address)
    .replace(/:\d*$/, '')
    .replace(/^\[|\]$/g, '');
}

/** Whether the address is a loopback address, whose traffic cannot be intercepted on the network. */
export function isLoopback(address: string): boolean {
  const host = hostOf(address);
  return host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
}

function isBareIpv6(host: string): boolean {
  return host.split(':').length > 2 && !host.startsWith('[');
}
