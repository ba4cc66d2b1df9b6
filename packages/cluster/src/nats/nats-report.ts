/** The health of NATS for the metrics. It is queried only during a scrape. */
import type { NatsConnection } from '@nats-io/transport-node';
import { isObject } from '../jetstream/jetstream-api.js';
import type { NatsServer } from './nats-server.js';
import type { SystemAccount } from './system-account.js';

export interface NatsReport {
  readonly isUp: boolean;
  /** The number of restarts of `nats-server`; undefined for an external NATS. */
  readonly restarts?: number | undefined;
  /** Whether the old cluster secret is still needed; undefined if this process has never been given a new secret. */
  readonly isRotatingSecret?: boolean | undefined;
  /** The server's own report; undefined for an external NATS, and while the server does not respond. */
  readonly server?: NatsServerReport;
}

export interface NatsServerReport {
  /** The result of the server's health check, which requires a meta leader and current streams. */
  readonly isHealthy: boolean;
  readonly memoryBytes: number;
  readonly storageBytes: number;
  /** The number of connections that the server has closed since its start because they did not keep up. */
  readonly slowConsumers: number;
  /** The number of other servers that this server is connected to. */
  readonly peers: number;
  /** When the certificate that the server has loaded for the cluster port expires; undefined without TLS. */
  readonly certificateExpiresMs: number | undefined;
}

export async function reportOfOwnServer(server: NatsServer, system: SystemAccount): Promise<NatsReport> {
  try {
    // The fields of the VARZ response are documented at https://docs.nats.io/running-a-nats-service/nats_admin/monitoring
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
  // `rtt` fails at once while the connection is broken.
  return connection.rtt().then(
    () => ({ isUp: true }),
    () => ({ isUp: false }),
  );
}
