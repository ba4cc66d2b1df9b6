/** The connection of a process to the `nats-server` beside it. */
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { CLIENT_USER, type ClientAccess } from './server-configuration.js';

export interface ConnectOptions {
  readonly user?: string;
  /** Whether it is looked for again when it is gone; otherwise the connection ends. */
  readonly isLasting: boolean;
  readonly timeoutMs: number;
}

/** A connection that looks for its servers again for as long as it takes, and for no others. */
export const LASTING = {
  maxReconnectAttempts: -1,
  reconnectTimeWait: 100,
  reconnectJitter: 50,
  ignoreClusterUpdates: true,
  noAsyncTraces: true,
} as const;

/** @throws when nobody answers in time, or refuses the password */
export function connectTo(
  { port, password }: ClientAccess,
  { user = CLIENT_USER, isLasting, timeoutMs }: ConnectOptions,
): Promise<NatsConnection> {
  return connect({
    ...LASTING,
    servers: `127.0.0.1:${port}`,
    user,
    pass: password,
    timeout: timeoutMs,
    reconnect: isLasting,
  });
}
