/** Connections that requests may share, because they have the same proxies, guard and TLS settings. */
import type { Agent } from 'node:http';
import type { LookupFunction } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Endpoint } from './host-pattern.js';
import type { Proxies } from './proxies.js';

/** Decides which targets a new connection may go to. A method forbids a target by rejecting its promise. */
export interface RouteGuard {
  /** Resolves the host for a direct connection. */
  lookupFor(target: Endpoint): Promise<LookupFunction>;
  /**
   * Returns the host name or IP address to which a proxy is asked to connect. `advice` is shown to the user if the proxy rejects
   * that host.
   */
  hostForProxy(target: Endpoint): Promise<{ readonly host: string; readonly advice?: string }>;
  /** Whether the target's host name may be sent to a proxy unchanged, as it is written in the URL. */
  mayForward(target: Endpoint): boolean;
}

export interface PoolOptions {
  /** The proxies to use. By default they come from the process's environment, and are bypassed for localhost. */
  readonly proxies?: Proxies | 'none' | undefined;
  readonly guard?: RouteGuard;
  /** The TLS options, or a function that returns them for each new connection. */
  readonly tls?: ConnectionOptions | (() => ConnectionOptions) | undefined;
  /** How long an idle connection is kept, by default `IDLE_CONNECTION_MS`. With 0, each request gets a new connection. */
  readonly idleMs?: number;
}

export class ConnectionPool {
  /** The agents by protocol. `agentOf` creates them on demand. */
  readonly agents = new Map<string, Agent>();

  constructor(readonly options: PoolOptions = {}) {}

  /**
   * Closes all connections, including those with a request in flight. Idle connections also close by themselves, and do not keep
   * the process alive.
   */
  close(): void {
    for (const agent of this.agents.values()) agent.destroy();
  }
}
