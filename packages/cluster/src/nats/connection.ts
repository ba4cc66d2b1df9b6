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
  /** Whether it is looked for again when it is gone; otherwise the connection ends. */
  readonly isLasting: boolean;
  readonly timeoutMs: number;
}

const RECONNECTING = {
  maxReconnectAttempts: -1,
  reconnectTimeWait: 100,
  reconnectJitter: 50,
  // Otherwise the client closes for good when its login is rejected twice.
  ignoreAuthErrorAbort: true,
  pingInterval: CLIENT_PING_INTERVAL_MS,
  maxPingOut: CLIENT_UNANSWERED_PINGS,
  // It uses the servers that it was given, and no others.
  ignoreClusterUpdates: true,
  noAsyncTraces: true,
} as const;

/** The client reports that a server has joined or left only if it also learns their addresses, which it must never dial. */
const WITH_CLUSTER_UPDATES: NodeConnectionOptions = {
  ignoreClusterUpdates: false,
  reconnectToServer(pool) {
    const server = pool.find(({ gossiped }) => !gossiped);
    // The client paces its attempts by the server that it would have chosen itself.
    return server === undefined ? null : { server, delay: RECONNECTING.reconnectTimeWait };
  },
};

/** To the `nats-server` beside this process. @throws when nobody answers in time, or refuses the password */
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

/** @throws when none of the servers answers in time and accepts the login */
export async function openConnection(options: NodeConnectionOptions): Promise<NatsConnection> {
  const connection = await connect({ ...RECONNECTING, ...options });
  // The client drops every server that was down during its first attempt, and would never fail over to it.
  if (Array.isArray(options.servers)) connection.setServers(options.servers);
  void dropStaleSockets(connection);
  return connection;
}

/**
 * The client flushes a stale socket before it reconnects. With a frozen server and a full send buffer that never ends, and the
 * client has no public way to skip it. A test with a frozen server guards this use of its internals.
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
