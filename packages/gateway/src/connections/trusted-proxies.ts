/** Decides which reverse proxies are trusted to report their client's address (ADR 156). */
import { BlockList, isIP } from 'node:net';

const RANGE = /^([^/]+)(?:\/(\d{1,3}))?$/;
/** Matches an address with the client's port, as some load balancers send it: `192.0.2.1:5000`, `[2001:db8::1]:5000`. */
const WITH_PORT = /^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/;

const PROXY_HEADERS = [
  'forwarded',
  'via',
  'x-forwarded-for',
  'x-forwarded-host',
  'x-forwarded-proto',
  'x-real-ip',
];

/**
 * Whether a request has a header that proxies add. Any client can forge such a header, so the result must never grant anything.
 */
export function hasProxyHeader(header: (name: string) => unknown): boolean {
  return PROXY_HEADERS.some((name) => header(name) !== undefined);
}

export class TrustedProxies {
  /** The address ranges of the trusted proxies; undefined if no proxy is trusted. */
  readonly #ranges: BlockList | undefined;

  /**
   * Creates the list of trusted proxies from the settings.
   * @throws RangeError for an entry that is neither an address nor a range such as `10.0.0.0/8`
   */
  static of({ trustedProxies = [] }: { readonly trustedProxies?: readonly string[] }): TrustedProxies {
    return new TrustedProxies(trustedProxies);
  }

  private constructor(entries: readonly string[]) {
    if (entries.length === 0) return;
    this.#ranges = new BlockList();
    for (const entry of entries) {
      const [, address = '', prefix] = RANGE.exec(entry) ?? [];
      const maxBits = isIP(address) === 6 ? 128 : 32;
      const bits = Number(prefix ?? maxBits);
      if (isIP(address) === 0 || bits > maxBits) {
        throw new RangeError(
          `grevy.network.trustedProxies: expected an address or a range such as 10.0.0.0/8, but found '${entry}'.`,
        );
      }
      this.#ranges.addSubnet(address, bits, familyOf(address));
    }
  }

  get isEmpty(): boolean {
    return this.#ranges === undefined;
  }

  has(address: string | undefined): boolean {
    return address !== undefined && this.#ranges?.check(address, familyOf(address)) === true;
  }

  /**
   * Returns the client's address: the last one in `X-Forwarded-For` that is not a trusted proxy. Each proxy appends its own
   * client's address, so the entries before that one may be forged.
   */
  clientAddress(peerAddress: string, forwardedFor: string | undefined): string {
    if (forwardedFor === undefined || this.isEmpty) return peerAddress;
    let address = peerAddress;
    for (const entry of forwardedFor.split(',').reverse()) {
      const before = entry.trim().replace(WITH_PORT, '$1$2');
      if (!this.has(address) || isIP(before) === 0) break;
      address = before;
    }
    return address;
  }
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return address.includes(':') ? 'ipv6' : 'ipv4';
}
