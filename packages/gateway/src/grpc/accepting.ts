/** The options that both HTTP/2 transports share, and the code that starts accepting their connections. */
import type { Server as NetServer, Socket } from 'node:net';
import { Server as TlsServer, type TlsOptions } from 'node:tls';
import type { Runtime } from '@grevy/protocol';
import { listen } from '@grevy/runtime';
import type { ConnectionSettings } from '../connection-settings.js';
import type { OpenConnections } from '../connections/open-connections.js';
import type { Logger } from '../logger.js';
import { contextOf, type TlsKeys } from '../tls.js';
import type { CallContext } from './http2-call.js';
import type { Transport } from './transport.js';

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

/** The TLS options of a server, or undefined if it speaks plain text. */
export function tlsOptionsOf({ tls, connections }: Http2TransportOptions): TlsOptions | undefined {
  if (tls === undefined) return undefined;
  const clientsNeedCertificates = tls.clientCa !== undefined;
  return {
    ...contextOf(tls),
    requestCert: clientsNeedCertificates,
    rejectUnauthorized: clientsNeedCertificates,
    handshakeTimeout: connections.handshakeTimeoutMs,
    minVersion: 'TLSv1.2',
  };
}

/**
 * Starts the server, and returns the transport with which the gateway replaces its TLS keys and closes it.
 * @throws Error if the address cannot be bound
 */
export async function startAccepting(
  server: NetServer,
  options: Http2TransportOptions,
  open: OpenConnections,
  { intake }: CallContext,
): Promise<Transport> {
  const port = await begin(server, options).catch((error: unknown) => {
    intake.close();
    throw error;
  });
  return {
    address: { host: options.host, port },
    replaceTlsKeys(keys) {
      if (server instanceof TlsServer) server.setSecureContext(contextOf(keys));
    },
    async close(graceMs) {
      await open.close(graceMs);
      intake.close();
    },
  };
}

/** Starts accepting connections, by listening or from `options.accepted`, and returns the port. */
function begin(server: NetServer, options: Http2TransportOptions): Promise<number> {
  const { accepted, port } = options;
  if (accepted === undefined) return listen(server, options);
  accepted((connection) => server.emit('connection', connection));
  return Promise.resolve(port);
}
