/** Applies the address guard to each new HTTP connection, whether it is direct or goes through a proxy (ADR 157). */
import { isIP } from 'node:net';
import { messageOf } from '@grevy/protocol/message-of';
import type { RouteGuard } from '@grevy/runtime/outgoing';
import { ConnectorInputError } from '../errors.js';
import { type AddressGuard, fixedLookup } from './address-guard.js';

export function guardedRoutes(guard: AddressGuard): RouteGuard {
  return {
    lookupFor: async (target) => fixedLookup(await guard.addressesOf(target)),
    mayForward: (target) => isIP(target.host) !== 0 || guard.listsName(target),
    // A proxy could resolve a host name to another address than the one that was checked here. It therefore gets the checked IP
    // address. It gets the name only if the option `--allow` lists that name.
    async hostForProxy(target) {
      const isListed = guard.listsName(target);
      const advice = `To have the proxy resolve the name, start the connectors with --allow ${target.host}.`;
      try {
        const addresses = await guard.addressesOf(target);
        // An IPv4 address is preferred, because many proxies have no route for IPv6.
        const host = addresses.find((address) => isIP(address) === 4) ?? addresses[0];
        return isListed || host === target.host ? target : { host, advice };
      } catch (error) {
        if (error instanceof ConnectorInputError) throw error;
        // If the allow list contains the host name but this machine cannot resolve it, the name is passed to the proxy. Often
        // only the proxy can resolve public names.
        if (isListed) return target;
        throw new Error(`${messageOf(error)}. ${advice}`, { cause: error });
      }
    },
  };
}
