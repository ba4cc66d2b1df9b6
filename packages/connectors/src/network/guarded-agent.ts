/** A pool of HTTP connections, each of which leads to a target that the guard has checked: directly, or through a proxy. */
import { isIP, type Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { Agent, buildConnector, type Dispatcher } from 'undici';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError, errorOf } from '../errors.js';
import { MAX_CONNECT_TIMEOUT_MS } from '../limits.js';
import { type AddressGuard, fixedLookup } from './address-guard.js';
import { type Endpoint, endpointOf } from './host-pattern.js';
import type { Proxies } from './proxies.js';
import { adviceToList, connectToProxy, openTunnel } from './proxy-connection.js';

export interface Routes {
  readonly guard: AddressGuard;
  readonly proxies: Proxies;
}

export class GuardedAgent extends Agent {
  readonly #routes: Routes;

  constructor(routes: Routes, secureContext?: SecureContext) {
    super({
      connect: (options, callback) => {
        connect(routes, options, secureContext).then(
          (socket) => callback(null, socket),
          (error: unknown) => callback(errorOf(error), null),
        );
      },
    });
    this.#routes = routes;
  }

  override dispatch(options: Agent.DispatchOptions, handler: Dispatcher.DispatchHandlers): boolean {
    const origin = new URL(options.origin ?? '');
    const proxy = this.#routes.proxies.of(origin);
    if (proxy === undefined || !isForwarded(origin, this.#routes.guard))
      return super.dispatch(options, handler);
    // Both `send` and `fetch` give the headers as an object.
    const headers = { ...(options.headers as Readonly<Record<string, string>>), ...proxy.headers };
    return super.dispatch({ ...options, path: origin.origin + options.path, headers }, handler);
  }
}

/** Proxies seldom allow tunnels for plain HTTP, so they get the request itself wherever they may be given its host. */
function isForwarded(origin: URL, guard: AddressGuard): boolean {
  const endpoint = endpointOf(origin);
  return origin.protocol === 'http:' && (isIP(endpoint.host) !== 0 || guard.listsName(endpoint));
}

async function connect(
  { guard, proxies }: Routes,
  options: buildConnector.Options,
  secureContext: SecureContext | undefined,
): Promise<Socket> {
  const origin = new URL(`${options.protocol}//${options.host ?? options.hostname}`);
  const target = endpointOf(origin);
  const proxy = proxies.of(origin);
  const settings = { timeout: MAX_CONNECT_TIMEOUT_MS, ...(secureContext && { secureContext }) };
  if (proxy === undefined)
    return connected({ ...settings, lookup: fixedLookup(await guard.addressesOf(target)) }, options);
  const host = await hostForProxy(guard, target);
  if (isForwarded(origin, guard)) return connectToProxy(proxy);
  const tunnel = await openTunnel(proxy, target, host);
  return origin.protocol === 'http:' ? tunnel : connected(settings, { ...options, httpSocket: tunnel });
}

/** A proxy might resolve a name to another address than the one that was checked, so it gets only the names that are listed. */
async function hostForProxy(guard: AddressGuard, target: Endpoint): Promise<string> {
  const isListed = guard.listsName(target);
  try {
    const addresses = await guard.addressesOf(target);
    // Many proxies have no route for IPv6.
    return isListed ? target.host : (addresses.find((address) => isIP(address) === 4) ?? addresses[0]);
  } catch (error) {
    if (error instanceof ConnectorInputError) throw error;
    // Behind a proxy, often only the proxy can resolve public names.
    if (isListed) return target.host;
    throw new Error(`${messageOf(error)}. ${adviceToList(target)}`, { cause: error });
  }
}

function connected(settings: buildConnector.BuildOptions, options: buildConnector.Options): Promise<Socket> {
  return new Promise((resolve, reject) => {
    buildConnector(settings)(options, (...[error, socket]) =>
      error === null ? resolve(socket) : reject(error),
    );
  });
}
