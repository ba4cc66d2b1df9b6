/** Resolves a host and applies the address policy. Connections go to the addresses that it returns, never to the name. */
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';
import { networkInterfaces } from 'node:os';
import { ConnectorInputError } from '../errors.js';
import { type AddressPolicy, refusalOf } from './address-policy.js';
import {
  type Endpoint,
  type HostPattern,
  matchesHost,
  parseHostPattern,
} from '@grevy/runtime/outgoing/host-pattern';

/** Resolves a host name to its IP addresses. */
export type Resolver = (host: string) => Promise<readonly string[]>;

export interface AddressOptions {
  /** The non-public hosts that may be called, each as `HOST[:PORT]`, or as `TENANT=HOST[:PORT]` for one tenant only. */
  readonly allow?: readonly string[] | undefined;
  /** Refuses public addresses too, unless `allow` lists them. */
  readonly isListedOnly?: boolean | undefined;
  /** The DNS resolver. By default, it is that of the operating system. */
  readonly resolve?: Resolver | undefined;
}

/** The `error.code` of a call that the policy has refused. */
export const ADDRESS_NOT_ALLOWED = 'ADDRESS_NOT_ALLOWED';

const systemResolver: Resolver = async (host) =>
  (await lookup(host, { all: true })).map(({ address }) => address);

export class AddressGuard {
  readonly #allowed: readonly HostPattern[];

  /**
   * Creates the guard.
   * @param own the endpoints on which Grevy listens
   * @throws TypeError if an entry of `allow` is not a valid host
   */
  constructor(
    private readonly options: AddressOptions,
    private readonly own: readonly Endpoint[],
  ) {
    this.#allowed = (options.allow ?? []).map(parseHostPattern);
  }

  /**
   * Resolves a host, and returns those of its IP addresses that the policy allows.
   * @throws ConnectorInputError if the policy refuses every address of the host
   */
  async addressesOf(endpoint: Endpoint): Promise<readonly [string, ...string[]]> {
    const [addresses, policy] = await Promise.all([
      this.#resolve(endpoint.host),
      this.#policy(endpoint.port),
    ]);
    const refusals = addresses.map((address) => refusalOf(policy, endpoint, address));
    const [first, ...others] = addresses.filter((_, index) => refusals[index] === undefined);
    if (first !== undefined) return [first, ...others];
    if (refusals[0] === undefined) throw new Error(`The host ${endpoint.host} has no address`);
    throw new ConnectorInputError(refusals[0], { code: ADDRESS_NOT_ALLOWED });
  }

  /** Whether `allow` lists the endpoint by name, so that it may be called at any address that the name resolves to. */
  listsName(endpoint: Endpoint): boolean {
    return this.#allowed.some(
      (pattern) => typeof pattern.host === 'string' && matchesHost(pattern, endpoint),
    );
  }

  async #resolve(host: string): Promise<readonly string[]> {
    return isIP(host) === 0 ? (this.options.resolve ?? systemResolver)(host) : [host];
  }

  /**
   * Builds the policy. It is rebuilt for each connection, because the addresses of the gateway and of this machine can change.
   */
  async #policy(port: number): Promise<AddressPolicy> {
    const ownHosts = await Promise.all(
      this.own.filter((own) => own.port === port).map(({ host }) => this.#resolve(host)),
    );
    return {
      allowed: this.#allowed,
      isListedOnly: this.options.isListedOnly ?? false,
      own: ownHosts.flat().map((host) => ({ host, port })),
      localAddresses: Object.values(networkInterfaces()).flatMap((list = []) =>
        list.map((each) => each.address),
      ),
    };
  }
}

/** Returns a `lookup` function for a socket, which lets the socket connect only to these addresses. */
export function fixedLookup(addresses: readonly [string, ...string[]]): LookupFunction {
  const all = addresses.map((address) => ({ address, family: isIP(address) }));
  // The callback is deferred, because a socket has no error listener yet while it is being created.
  return (_host, options, callback) =>
    setImmediate(() =>
      options.all === true ? callback(null, all) : callback(null, addresses[0], isIP(addresses[0])),
    );
}
