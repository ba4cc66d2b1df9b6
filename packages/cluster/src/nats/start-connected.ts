/** The `nats-server` of this process, and the connection to it. */
import type { Runtime } from '@grevy/protocol';
import type { NatsConnection } from '@nats-io/transport-node';
import type { MemberSettings } from '../cluster-settings.js';
import { CONNECT_PAUSE_MS, CONNECT_TIMEOUT_MS } from '../limits.js';
import { connectTo } from './connection.js';
import { NatsServer } from './nats-server.js';
import type { ClientAccess, ServerRole } from './server-configuration.js';

export interface ConnectedServer {
  readonly client: ClientAccess;
  readonly connection: NatsConnection;
  /** See `NatsServer.keepStreams`. The connection finds the server again. */
  keepStreams(isKeeping: boolean): Promise<void>;
  /** Ends both. */
  close(): Promise<void>;
}

/** @throws {ClusterError} NO_SERVER, SERVER_FAILED */
export async function startConnected(
  settings: MemberSettings,
  role: ServerRole,
  runtime: Runtime,
): Promise<ConnectedServer> {
  const server = await NatsServer.start(settings, role, runtime);
  try {
    const connection = await connectWhenReady(server, runtime);
    return {
      client: server.client,
      connection,
      keepStreams: (isKeeping) => server.keepStreams(isKeeping),
      async close() {
        await connection.close();
        await server.stop();
      },
    };
  } catch (error) {
    await server.stop();
    throw error;
  }
}

async function connectWhenReady(server: NatsServer, runtime: Runtime): Promise<NatsConnection> {
  for (;;) {
    try {
      return await connectTo(server.client, { isLasting: true, timeoutMs: CONNECT_TIMEOUT_MS });
    } catch {
      await server.refuseEnded();
      await new Promise<void>((resolve) => runtime.after(CONNECT_PAUSE_MS, resolve));
    }
  }
}
