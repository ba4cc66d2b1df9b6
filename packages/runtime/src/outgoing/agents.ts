/** The agents of `node:http` that open a pool's connections: directly or through a proxy, and only where its guard permits. */
import { Agent, type ClientRequest } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { IDLE_CONNECTION_MS } from '../limits.js';
import { ConnectionPool, type PoolOptions } from './connection-pool.js';
import { type Endpoint, formatEndpoint } from './host-pattern.js';
import { type HttpProxy, proxyOfProcess } from './proxies.js';
import { connectThroughProxy } from './proxy-connection.js';

/** The options of a request, as Node.js passes them on to its agent. */
interface ConnectOptions {
  readonly host: string;
  readonly port: number | string;
  /** Aborts when the request no longer waits for its connection. */
  readonly abandoned?: AbortSignal;
}

/** The methods that Node.js calls on an agent. Its type declarations lack them. */
interface AgentHooks {
  addRequest(request: ClientRequest, options: ConnectOptions): void;
  createConnection(
    options: ConnectOptions,
    done?: (error: unknown, socket?: Socket) => void,
  ): Socket | undefined;
}

interface Route {
  readonly target: Endpoint;
  readonly origin: URL;
  readonly proxy: HttpProxy | undefined;
  /**
   * Whether the request is sent to the proxy as plain HTTP instead of through a CONNECT tunnel. Proxies seldom allow tunnels for
   * plain HTTP, so such requests are sent this way if the address guard permits it.
   */
  readonly isForwarded: boolean;
}

const SHARED_POOL = new ConnectionPool();

/** Returns the pool's agent for a protocol. Libraries that make their own requests also use it. */
export function agentOf(protocol: string, { agents, options }: ConnectionPool = SHARED_POOL): Agent {
  const agent = agents.get(protocol) ?? createAgent(protocol, options);
  agents.set(protocol, agent);
  return agent;
}

function createAgent(protocol: string, pool: PoolOptions): Agent {
  const { guard, tls, idleMs = IDLE_CONNECTION_MS } = pool;
  // Bun and Deno are rejected, because they may open a connection without using the HTTP agent. That would bypass the guard,
  // which checks the target address.
  if (guard !== undefined && ('bun' in process.versions || 'deno' in process.versions))
    throw new Error('addresses can only be checked on Node.js');
  const reuse = idleMs > 0 ? { keepAlive: true, timeout: idleMs } : {};
  // TLS session caching is off for renewable certificates, because a resumed session would keep using the old certificates.
  const [fixedTls, currentTls] = typeof tls === 'function' ? [{ maxCachedSessions: 0 }, tls] : [tls];
  const agent = protocol === 'https:' ? new TlsAgent({ ...reuse, ...fixedTls }) : new Agent(reuse);
  const hooks = agent as unknown as AgentHooks;
  const inherited = Object.getPrototypeOf(agent) as AgentHooks;

  hooks.addRequest = (request, options) => {
    const { origin, proxy, isForwarded } = routeOf(protocol, options, pool);
    if (proxy !== undefined && isForwarded) {
      request.path = origin.origin + request.path;
      for (const [name, value] of Object.entries(proxy.headers)) request.setHeader(name, value);
    }
    inherited.addRequest.call(agent, request, options);
  };

  hooks.createConnection = (options, done) => {
    const { target, proxy, isForwarded } = routeOf(protocol, options, pool);
    const connect = (more: object): Socket | undefined => {
      options.abandoned?.throwIfAborted();
      const renewed: object | undefined = currentTls?.();
      return inherited.createConnection.call(agent, { ...options, ...renewed, ...more });
    };
    if (proxy === undefined && guard === undefined) return connect({});
    const open = async (): Promise<void> => {
      if (proxy === undefined) return done?.(null, connect({ lookup: await guard?.lookupFor(target) }));
      const checked = { ...target, ...(await guard?.hostForProxy(target)) };
      const socket = await connectThroughProxy(proxy, isForwarded ? undefined : checked, options.abandoned);
      try {
        done?.(null, protocol === 'https:' ? secured(socket, connect) : socket);
      } catch (error) {
        socket.destroy();
        throw error;
      }
    };
    open().catch((error: unknown) => done?.(error));
    return undefined;
  };
  return agent;
}

/**
 * Opens TLS inside a tunnel. Node.js refuses to give a request a socket that has unread bytes, and the target's part of the
 * handshake may arrive that early. So TLS gets the tunnel as a plain stream. The proxy support of Node.js is no alternative,
 * because it cannot give the proxy the address that the guard has checked.
 */
function secured(tunnel: Socket, connect: (options: object) => Socket | undefined): Socket | undefined {
  // The type declarations of `Duplex.from` lack the pair of Node.js streams that its documentation names.
  const socket = connect({ socket: Duplex.from({ readable: tunnel, writable: tunnel } as never) });
  // The agent unrefs an idle connection so that the process can exit, and a plain stream would not pass that on.
  return socket && Object.assign(socket, { ref: () => tunnel.ref(), unref: () => tunnel.unref() });
}

function routeOf(protocol: string, { host, port }: ConnectOptions, { proxies, guard }: PoolOptions): Route {
  const target = { host, port: Number(port) };
  const origin = new URL(`${protocol}//${formatEndpoint(target)}`);
  const proxy = proxies === 'none' ? undefined : (proxies ?? { of: proxyOfProcess }).of(origin);
  return { target, origin, proxy, isForwarded: protocol === 'http:' && (guard?.mayForward(target) ?? true) };
}
