/** Connections that requests may share, because they have the same proxies, guard and TLS settings. */
import type { Agent } from 'node:http';
import type { LookupFunction } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Endpoint } from './host-pattern.js';
import type { Proxies } from './proxies.js';

/** Decides where each new connection may lead. A method rejects to forbid the target. */
export interface RouteGuard {
  /** Resolves the host for a direct connection. */
  lookupFor(target: Endpoint): Promise<LookupFunction>;
  /** The name or the address that a proxy is asked for, and the advice to give if the proxy rejects that host. */
  hostForProxy(target: Endpoint): Promise<{ readonly host: string; readonly advice?: string }>;
  /** Whether a proxy may be given the host as the URL has it. */
  mayForward(target: Endpoint): boolean;
}

export interface PoolOptions {
  /** By default those of the process's environment, which are not used for this machine. */
  readonly proxies?: Proxies | 'none' | undefined;
  readonly guard?: RouteGuard;
  /** A function is called for each new connection. */
  readonly tls?: ConnectionOptions | (() => ConnectionOptions) | undefined;
  /** `IDLE_CONNECTION_MS` by default. With 0, each request has a connection of its own. */
  readonly idleMs?: number;
}

export class ConnectionPool {
  /** By protocol. `agentOf` adds them when they are needed. */
  readonly agents = new Map<string, Agent>();

  constructor(readonly options: PoolOptions = {}) {}

  /** Also ends the requests in flight. Idle connections close by themselves, and keep no process alive. */
  close(): void {
    for (const agent of this.agents.values()) agent.destroy();
  }
}
