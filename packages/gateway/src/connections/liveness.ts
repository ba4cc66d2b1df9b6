/** Pings each connection periodically, and drops a connection and its calls if it does not respond in time (spec 01 §8.4). */
import type { Runtime, Timer } from '@grevy/protocol';
import type { ConnectionSettings } from '../connection-settings.js';
import type { CallConnection } from '../grpc/call-stream.js';

const NO_ERROR = 0;

/** Starts pinging a connection. Returns a function that stops the pings, to be called when the connection ends. */
export function watchLiveness(
  connection: CallConnection,
  { serverPingIntervalMs, serverPingTimeoutMs }: ConnectionSettings,
  runtime: Runtime,
): () => void {
  let timer: Timer;
  const pingLater = (): void => {
    timer = runtime.after(serverPingIntervalMs, ping);
  };
  const ping = (): void => {
    if (connection.isOver) return;
    timer = runtime.after(serverPingTimeoutMs, () => connection.leave(NO_ERROR));
    connection.ping((isAnswered) => {
      timer.cancel();
      if (isAnswered) pingLater();
    });
  };
  pingLater();
  return () => timer.cancel();
}
