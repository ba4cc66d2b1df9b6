/** The options that both HTTP/2 transports share, and the code that starts accepting their connections. */
import type { Server as NetServer, Socket } from 'node:net';
import type { Runtime } from '@grevy/protocol';
import { listen } from '@grevy/runtime';
import type { ConnectionSettings } from '../connection-settings.js';
import type { Logger } from '../logger.js';
import type { TlsKeys } from '../tls.js';

/** A source of accepted connections. It calls `take` with each new socket, before anything has been read from it. */
export type AcceptedConnections = (take: (connection: Socket) => void) => void;

export interface Http2TransportOptions {
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** A source of connections that another component accepts at this address. If undefined, the server listens itself. */
  readonly accepted?: AcceptedConnections | undefined;
  /** Largest request, in bytes after decompression. */
  readonly maxMessageSizeBytes: number;
  readonly connections: ConnectionSettings;
  readonly tls: TlsKeys | undefined;
  readonly logger: Logger;
  readonly runtime: Runtime;
}

/** Starts accepting connections, by listening or from `options.accepted`, and returns the port. */
export function begin(server: NetServer, options: Http2TransportOptions): Promise<number> {
  const { accepted, port } = options;
  if (accepted === undefined) return listen(server, options);
  accepted((connection) => server.emit('connection', connection));
  return Promise.resolve(port);
}
