/** How NATS is doing, for the metrics. It is asked only when they are scraped. */
import type { NatsConnection } from '@nats-io/transport-node';
import { isObject } from '../jetstream/jetstream-api.js';
import type { NatsServer } from './nats-server.js';
import type { SystemAccount } from './system-account.js';

export interface NatsReport {
  readonly isUp: boolean;
  /** Undefined for a NATS that somebody else runs. */
  readonly restarts?: number | undefined;
  /** Whether the old cluster secret is still needed; undefined if this process has never had a new one. */
  readonly isRotatingSecret?: boolean | undefined;
  /** Undefined as well while the server does not respond. */
  readonly server?: NatsServerReport;
}

export interface NatsServerReport {
  /** What its own health check says: it has a meta leader, and its streams are current. */
  readonly isHealthy: boolean;
  readonly memoryBytes: number;
  readonly storageBytes: number;
  /** Connections that it has closed since its start because they did not keep up. */
  readonly slowConsumers: number;
  /** The other servers that it is connected to. */
  readonly peers: number;
  /** When the certificate that it has loaded for the cluster port expires; undefined without TLS. */
  readonly certificateExpiresMs: number | undefined;
}

export async function reportOfOwnServer(server: NatsServer, system: SystemAccount): Promise<NatsReport> {
  try {
    // https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
    const [variables, problem] = await Promise.all([system.askOwnServer('VARZ'), system.healthProblem()]);
    const { mem = 0, slow_consumers: slowConsumers = 0, remotes = 0, jetstream, cluster } = variables;
    const notAfter = isObject(cluster) ? cluster['tls_cert_not_after'] : undefined;
    const statistics = isObject(jetstream) ? jetstream['stats'] : undefined;
    return {
      isUp: true,
      restarts: server.unplannedRestarts,
      server: {
        isHealthy: problem === undefined,
        memoryBytes: Number(mem),
        storageBytes: isObject(statistics) ? Number(statistics['storage'] ?? 0) : 0,
        slowConsumers: Number(slowConsumers),
        peers: Number(remotes),
        certificateExpiresMs: typeof notAfter === 'string' ? Date.parse(notAfter) : undefined,
      },
    };
  } catch {
    return { isUp: false, restarts: server.unplannedRestarts };
  }
}

export function reportOfExistingNats(connection: NatsConnection): Promise<NatsReport> {
  // It fails at once while the connection is broken.
  return connection.rtt().then(
    () => ({ isUp: true }),
    () => ({ isUp: false }),
  );
}
