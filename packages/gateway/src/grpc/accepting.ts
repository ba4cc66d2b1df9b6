/** What a server of HTTP/2 is given, whoever speaks it, and where its connections come from. */
import type { Server as NetServer, Socket } from 'node:net';
import type { Runtime } from '@grevy/protocol';
import { listen } from '@grevy/runtime';
import type { ConnectionSettings } from '../connection-settings.js';
import type { Logger } from '../logger.js';
import type { TlsKeys } from '../tls.js';

/** Brings connections, from which nothing has been read yet. */
export type AcceptedConnections = (take: (connection: Socket) => void) => void;

export interface Http2TransportOptions {
  readonly host: string;
  /** 0 for any free port. */
  readonly port: number;
  /** Connections that somebody else accepts at this address. Without it, the server listens there itself. */
  readonly accepted?: AcceptedConnections | undefined;
  /** Largest request, in bytes after decompression. */
  readonly maxMessageSizeBytes: number;
  readonly connections: ConnectionSettings;
  readonly tls: TlsKeys | undefined;
  readonly logger: Logger;
  readonly runtime: Runtime;
}

/** @returns the port that connections come from */
export function begin(server: NetServer, options: Http2TransportOptions): Promise<number> {
  const { accepted, port } = options;
  if (accepted === undefined) return listen(server, options);
  accepted((connection) => server.emit('connection', connection));
  return Promise.resolve(port);
}
