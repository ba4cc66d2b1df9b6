/** Starts and supervises the `nats-server` of this process, and connects to it. */
import type { Runtime } from '@grevy/protocol';
import type { NatsConnection } from '@nats-io/transport-node';
import type { MemberSettings } from '../cluster-settings.js';
import { CONNECT_PAUSE_MS, CONNECT_TIMEOUT_MS } from '../limits.js';
import { ClusterSecret } from '../secret/cluster-secret.js';
import { CertificateRenewal } from './certificate-renewal.js';
import { connectTo } from './connection.js';
import { type NatsReport, reportOfOwnServer } from './nats-report.js';
import { NatsServer, type StartGuard } from './nats-server.js';
import { CLIENT_USER, SYSTEM_USER, type ServerRole } from './server-configuration.js';
import { isDiskWritable, superviseServer } from './server-supervisor.js';
import { SystemAccount } from './system-account.js';

export interface ConnectedServer {
  readonly server: NatsServer;
  /** The connection to the server, which reconnects after each restart of the server. */
  readonly connection: NatsConnection;
  readonly system: SystemAccount;
  readonly report: () => Promise<NatsReport>;
  readonly secret: Pick<ClusterSecret, 'isRotating'>;
  /**
   * Restarts the NATS server with the passwords of the installation that has this restore ID. This is allowed only while the
   * server has no streams.
   */
  moveTo(restoreId: string | undefined): Promise<void>;
  /** Ends the connections and the server. */
  close(): Promise<void>;
}

export interface StartOptions {
  /**
   * Whether the server starts with JetStream streams. If false, it runs without them until it is admitted to the cluster. The
   * default is true.
   */
  readonly isAdmitted?: boolean;
  readonly guard?: StartGuard;
  /** Called with the reason if the server does not work, and with the progress of a secret rotation. */
  readonly onProblem?: (message: string) => void;
  /** Called when the server was restarted because it had stopped working. */
  readonly onRestart?: () => void;
  /** The names of the servers that a rotation of the secret must wait for. */
  readonly members?: () => readonly string[];
}

/**
 * Starts the `nats-server` of this process, and resolves once it is connected.
 * @throws {ClusterError} NO_SERVER, SERVER_FAILED
 */
export async function startConnected(
  settings: MemberSettings,
  role: ServerRole,
  runtime: Runtime,
  { isAdmitted = true, guard, onProblem = () => undefined, onRestart, members = () => [] }: StartOptions = {},
): Promise<ConnectedServer> {
  const secret = new ClusterSecret(settings, runtime);
  const renewal = settings.tls && (await CertificateRenewal.beforeStart(settings.tls));
  const server = await NatsServer.start(
    settings,
    role,
    runtime,
    isAdmitted,
    await secret.initialPasswords(),
    guard,
  );
  const connections: NatsConnection[] = [];
  const closed = new AbortController();
  const connectAs = async (user: string): Promise<NatsConnection> => {
    const connection = await connectWhenReady(server, runtime, user);
    connections.push(connection);
    return connection;
  };
  const close = async (): Promise<void> => {
    closed.abort();
    await Promise.all(connections.map((connection) => connection.close()));
    await server.stop();
  };
  try {
    const connection = await connectAs(CLIENT_USER);
    const system = new SystemAccount(await connectAs(SYSTEM_USER));
    server.onExit = onProblem;
    const waiting = { runtime, onWaiting: onProblem, closed: closed.signal };
    superviseServer(
      {
        pid: () => server.pid,
        healthProblem: () => system.healthProblem(),
        isDiskWritable: () => isDiskWritable(settings.directory),
        restart() {
          server.unplannedRestarts += 1;
          return server.restart().then(onRestart);
        },
      },
      waiting,
    );
    renewal?.follow(system, waiting);
    secret.follow({ server, connection, system, members, log: onProblem }, closed.signal);
    const report = async (): Promise<NatsReport> => ({
      ...(await reportOfOwnServer(server, system)),
      isRotatingSecret: secret.isRotating,
    });
    const moveTo = (restoreId: string | undefined) =>
      secret.moveTo(restoreId, (passwords) => server.moveTo(restoreId, passwords));
    return { server, connection, system, report, secret, moveTo, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/**
 * Connects to a starting server, and retries until the server accepts the connection.
 * @throws {ClusterError} SERVER_FAILED, CLOSED
 */
export async function connectWhenReady(
  server: NatsServer,
  runtime: Runtime,
  user = CLIENT_USER,
): Promise<NatsConnection> {
  for (;;) {
    try {
      return await connectTo(server.client, { user, isLasting: true, timeoutMs: CONNECT_TIMEOUT_MS });
    } catch {
      await server.refuseEnded();
      await new Promise<void>((resolve) => runtime.after(CONNECT_PAUSE_MS, resolve));
    }
  }
}
