/** IP addresses as numbers, and which of them belong to the public internet (the IANA special-purpose registries). */
import { isIPv4, isIPv6 } from 'node:net';

/** A range of IP addresses. Every address has 128 bits, and IPv4 addresses are mapped into `::ffff:0:0/96`. */
export interface IpRange {
  readonly first: bigint;
  readonly hostBits: bigint;
}

export type AddressKind = 'public' | 'loopback' | 'link-local' | 'private' | 'reserved';

const IPV4_PREFIX = 0xffffn << 32n;

/** Parses an IP address into a 128-bit number. Returns undefined if the text is not an IP address. */
export function parseIp(text: string): bigint | undefined {
  if (isIPv4(text)) return IPV4_PREFIX | joined(text.split('.').map(Number), 8n);
  if (!isIPv6(text)) return undefined;
  // The URL parser normalizes the address to hexadecimal groups, even if it ends in dotted IPv4 notation.
  const canonical = new URL(`http://[${text.replace(/%.*/, '')}]`).hostname.slice(1, -1);
  const [head = [], tail = []] = canonical
    .split('::')
    .map((part) => (part === '' ? [] : part.split(':').map((group) => Number.parseInt(group, 16))));
  return joined([...head, ...new Array<number>(8 - head.length - tail.length).fill(0), ...tail], 16n);
}

/** An address, or a range such as `10.0.0.0/8`; undefined for any other text. */
export function parseIpRange(text: string): IpRange | undefined {
  const [, address = '', prefix] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
  const first = parseIp(address);
  const hostBits = prefix === undefined ? 0 : (isIPv4(address) ? 32 : 128) - Number(prefix);
  return first === undefined || hostBits < 0 ? undefined : { first, hostBits: BigInt(hostBits) };
}

export function isInRange(address: bigint, { first, hostBits }: IpRange): boolean {
  return address >> hostBits === first >> hostBits;
}

function joined(parts: readonly number[], bits: bigint): bigint {
  return parts.reduce((sum, part) => (sum << bits) | BigInt(part), 0n);
}

function ranges(...texts: readonly string[]): readonly IpRange[] {
  return texts.flatMap((text) => parseIpRange(text) ?? []);
}

/** The address ranges of each kind. The first match wins, and an address without a match is reserved. */
const KINDS: readonly (readonly [AddressKind, readonly IpRange[]])[] = [
  // The unspecified addresses count as loopback, because a connection to them reaches this machine.
  ['loopback', ranges('127.0.0.0/8', '0.0.0.0/8', '::1', '::')],
  // Cloud providers serve a machine's credentials at link-local addresses. `168.63.129.16` is Azure's platform address.
  ['link-local', ranges('169.254.0.0/16', 'fe80::/10', '168.63.129.16')],
  ['private', ranges('10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', 'fc00::/7')],
  ['reserved', ranges('192.0.0.0/24', '192.0.2.0/24', '192.88.99.0/24', '198.18.0.0/15', '198.51.100.0/24')],
  ['reserved', ranges('203.0.113.0/24', '224.0.0.0/3', '2001::/23', '2001:db8::/32', '2002::/16')],
  ['public', ranges('0.0.0.0/0', '2000::/3')],
];

const NAT64 = ranges('64:ff9b::/96');

export function kindOf(address: bigint): AddressKind {
  const isTranslated = NAT64.some((range) => isInRange(address, range));
  const reached = isTranslated ? IPV4_PREFIX | (address & 0xffff_ffffn) : address;
  return KINDS.find(([, list]) => list.some((range) => isInRange(reached, range)))?.[0] ?? 'reserved';
}
