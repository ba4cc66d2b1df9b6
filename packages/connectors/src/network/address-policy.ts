/** Which addresses connectors may call (spec 34 §8, ADR 157). The rule is a pure function of the resolved address. */
import {
  type Endpoint,
  formatEndpoint,
  type HostPattern,
  matchesHost,
} from '@grevy/runtime/outgoing/host-pattern';
import { kindOf, parseIp } from '@grevy/runtime/outgoing/ip-address';

export interface AddressPolicy {
  readonly allowed: readonly HostPattern[];
  /** Whether even public addresses may be called only if they are in `allowed`. */
  readonly isListedOnly: boolean;
  /**
   * The IP addresses and ports on which Grevy listens. Grevy trusts its own machine, so a model must not reach them by accident.
   */
  readonly own: readonly Endpoint[];
  /** The addresses of this machine's network interfaces. */
  readonly localAddresses: readonly string[];
}

/**
 * Why the endpoint must not be called at this address; undefined if it may.
 * @param address the IP address that the endpoint's host has resolved to
 */
export function refusalOf(policy: AddressPolicy, endpoint: Endpoint, address: string): string | undefined {
  const ip = parseIp(address);
  const target = formatEndpoint(endpoint);
  if (ip === undefined) return `${target} has no valid IP address.`;
  const refusal = (reason: string): string =>
    `Connectors may not call ${target}: ${reason}. To permit it, start them with --allow ${target}.`;
  const entries = policy.allowed.filter((pattern) => matchesHost(pattern, endpoint, address));
  if (policy.own.some((own) => own.port === endpoint.port && isSameMachine(policy, parseIp(own.host), ip))) {
    // A port of Grevy itself is allowed only by an `--allow` entry that includes the port. An operator who allows `localhost` for
    // another service does not mean to expose the engine.
    return entries.some(({ port }) => port !== undefined)
      ? undefined
      : refusal('it is a port of Grevy itself');
  }
  if (entries.length > 0) return undefined;
  const kind = kindOf(ip);
  if (kind !== 'public') return refusal(`${address} is a ${kind} address`);
  if (isLocal(policy, ip)) return refusal(`${address} is an address of this machine`);
  return policy.isListedOnly ? refusal('only listed hosts are allowed') : undefined;
}

function isSameMachine(policy: AddressPolicy, own: bigint | undefined, ip: bigint): boolean {
  return own === ip || (own !== undefined && isLocal(policy, own) && isLocal(policy, ip));
}

function isLocal({ localAddresses }: AddressPolicy, ip: bigint): boolean {
  return kindOf(ip) === 'loopback' || localAddresses.some((local) => parseIp(local) === ip);
}
