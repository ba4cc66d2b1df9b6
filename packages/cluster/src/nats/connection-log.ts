/** Logs the events of the connection to an external NATS. The connection recovers by itself. */
import type { NatsConnection } from '@nats-io/transport-node';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { WAITING_LINE_MS } from '../limits.js';
import { connectionLimit, withLimit } from './nats-limits.js';

type Logging = Pick<WaitingOptions, 'runtime' | 'onWaiting'>;

/** Logs a problem at once, and then only now and then, however often it is reported. */
export function throttledLog({ runtime, onWaiting }: Logging): (message: string) => void {
  const loggedAtMs = new Map<string, number>();
  return (message) => {
    const nowMs = runtime.monotonicMs();
    for (const [logged, atMs] of loggedAtMs) if (nowMs - atMs >= WAITING_LINE_MS) loggedAtMs.delete(logged);
    if (loggedAtMs.has(message)) return;
    loggedAtMs.set(message, nowMs);
    onWaiting(message);
  };
}

/**
 * Logs the connection's events, and resolves when it is closed.
 * @param problemOfServer checks each server that the client reconnects to
 */
export async function logConnection(
  connection: NatsConnection,
  logging: Logging,
  problemOfServer: () => string | undefined,
): Promise<void> {
  const log = throttledLog(logging);
  for await (const status of connection.status()) {
    if (status.type === 'disconnect' && !connection.isClosed())
      log('The connection to NATS is lost. Reconnecting.');
    if (status.type === 'reconnect') log(problemOfServer() ?? `Reconnected to NATS at ${status.server}.`);
    if (status.type === 'error') {
      const { message } = status.error;
      log(`NATS reports an error: ${withLimit(message, connectionLimit(message))}.`);
    }
  }
}
