/**
 * Accepts connections for several gateways, and passes each to the gateway with the fewest. Connections never move and may last
 * for days, so a random choice would load the gateways unevenly.
 */
import { createServer, type Socket } from 'node:net';
import type { Runtime } from '@grevy/protocol';
import { listen, type ListenAddress } from '@grevy/runtime';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';

/** A gateway that takes connections. */
export interface ConnectionTaker {
  /** The number of connections that the gateway has. */
  readonly connections: number;
  /** Passes a new connection to the gateway. Nothing has been read from it yet. */
  take(connection: Socket): void;
}

export interface ConnectionSpreader {
  /** The address that the spreader listens on, with the port that was actually bound. */
  readonly address: ListenAddress;
  /** Stops listening. Existing connections stay open. */
  close(): void;
}

export interface ConnectionSpreaderOptions extends ListenAddress {
  /** The maximum number of connections of all gateways together. Further connections are closed immediately. */
  readonly maxConnections: number;
  /** Returns the gateways that currently accept connections. */
  takers(): readonly ConnectionTaker[];
  readonly logger: Logger;
  readonly runtime: Runtime;
}

/**
 * Listens on the address, and passes each new connection to the gateway that has the fewest.
 * @throws Error if the address cannot be bound
 */
export async function spreadConnections(options: ConnectionSpreaderOptions): Promise<ConnectionSpreader> {
  const { host, maxConnections, logger, runtime } = options;
  const tooMany = new RefusalLog(logger, 'A connection was refused: there are too many', runtime);
  const server = createServer({ pauseOnConnect: true }, (connection) => {
    connection.on('error', () => undefined); // an error also closes the socket, which the client notices
    const takers = options.takers();
    if (takers.reduce((sum, { connections }) => sum + connections, 0) >= maxConnections) {
      tooMany.refused({ maxConnections, peer: connection.remoteAddress });
      connection.destroy();
      return;
    }
    // If no gateway is running, close the connection, so that the client knows at once that it must retry.
    const taker = withFewest(takers);
    if (taker === undefined) connection.destroy();
    else taker.take(connection);
  });
  const port = await listen(server, options);
  return { address: { host, port }, close: () => void server.close() };
}

function withFewest(takers: readonly ConnectionTaker[]): ConnectionTaker | undefined {
  return takers.reduce<ConnectionTaker | undefined>(
    (fewest, taker) => (fewest === undefined || taker.connections < fewest.connections ? taker : fewest),
    undefined,
  );
}
