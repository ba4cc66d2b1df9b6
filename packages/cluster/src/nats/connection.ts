/** Connections to NATS that notice a silent server within seconds and reconnect for as long as it takes. */
import { Socket } from 'node:net';
import { connect, type NatsConnection, type NodeConnectionOptions } from '@nats-io/transport-node';
import { isObject } from '../jetstream/jetstream-api.js';
import {
  CLIENT_PING_INTERVAL_MS,
  CLIENT_UNANSWERED_PINGS,
  OWN_SERVER_PING_INTERVAL_MS,
  OWN_SERVER_UNANSWERED_PINGS,
} from '../limits.js';
import { CLIENT_USER, SYSTEM_USER, type ClientAccess } from './server-configuration.js';

export interface ConnectOptions {
  readonly user?: string;
  /** Whether the client reconnects if the server goes away. Otherwise the connection is closed. */
  readonly isLasting: boolean;
  readonly timeoutMs: number;
}

const RECONNECTING = {
  maxReconnectAttempts: -1,
  reconnectTimeWait: 100,
  reconnectJitter: 50,
  // Without this option, the client closes permanently when its login is rejected twice.
  ignoreAuthErrorAbort: true,
  pingInterval: CLIENT_PING_INTERVAL_MS,
  maxPingOut: CLIENT_UNANSWERED_PINGS,
  // The client uses only the servers that it was given.
  ignoreClusterUpdates: true,
  noAsyncTraces: true,
} as const;

/**
 * Enables cluster updates, without which the client does not report that a server has joined or left. The updates include
 * addresses, which the client must never dial.
 */
const WITH_CLUSTER_UPDATES: NodeConnectionOptions = {
  ignoreClusterUpdates: false,
  reconnectToServer(pool) {
    const server = pool.find(({ gossiped }) => !gossiped);
    // The delay is given explicitly. Otherwise the NATS client would compute it for the server that it would have chosen itself,
    // not for the server returned here.
    return server === undefined ? null : { server, delay: RECONNECTING.reconnectTimeWait };
  },
};

/**
 * Connects to the `nats-server` beside this process.
 * @throws if the server does not respond in time, or rejects the password
 */
export function connectTo(
  { port, password }: ClientAccess,
  { user = CLIENT_USER, isLasting, timeoutMs }: ConnectOptions,
): Promise<NatsConnection> {
  return openConnection({
    servers: `127.0.0.1:${port}`,
    user,
    pass: password,
    timeout: timeoutMs,
    reconnect: isLasting,
    pingInterval: OWN_SERVER_PING_INTERVAL_MS,
    maxPingOut: OWN_SERVER_UNANSWERED_PINGS,
    ...(user === SYSTEM_USER && WITH_CLUSTER_UPDATES),
  });
}

/**
 * Opens a connection to NATS that reconnects by itself.
 * @throws when none of the servers answers in time and accepts the login
 */
export async function openConnection(options: NodeConnectionOptions): Promise<NatsConnection> {
  const connection = await connect({ ...RECONNECTING, ...options });
  // The list is set again, because the client drops every server that was down during its first attempt and would never fail over
  // to it.
  if (Array.isArray(options.servers)) connection.setServers(options.servers);
  void dropStaleSockets(connection);
  return connection;
}

/**
 * Destroys the socket whenever the NATS client finds its connection stale. The client would otherwise flush the socket before it
 * reconnects, which never ends if the server is frozen and the send buffer is full. There is no public API for this, so a test
 * with a frozen server checks that these internals still work.
 */
async function dropStaleSockets(connection: NatsConnection): Promise<void> {
  for await (const { type } of connection.status()) {
    if (type !== 'staleConnection') continue;
    const socket = ['protocol', 'transport', 'socket'].reduce<unknown>(
      (parent, name) => (isObject(parent) ? parent[name] : undefined),
      connection,
    );
    if (socket instanceof Socket) socket.destroy();
  }
}
