/** A gateway without a broker: it serves clients in front of the brokers of a cluster. */
import { assemble } from './assembly/assemble.js';
import { ListeningFrontend } from './assembly/listening-frontend.js';
import { RemoteBackend } from './assembly/remote-backend.js';
import type { StandaloneGatewaySettings } from './configuration/cluster-options.js';
import { withRateLimitedLogs } from './logging/rate-limited-logs.js';
import { StepTimes } from './metrics/step-times.js';
import type { Server, ServerOptions } from './server-options.js';

export interface StandaloneGateway extends Omit<Server, 'readModel'> {
  /** Resolves when the gateway first knows the leader of a partition, and serves clients. It never rejects. */
  readonly connected: Promise<void>;
}

/**
 * Starts a standalone gateway, which serves once the promise resolves, whether or not any broker is reachable.
 * @throws {ClusterError} if the cluster settings are invalid, or there is no `nats-server`
 * @throws if a port is taken
 */
export function startStandaloneGateway(
  given: ServerOptions,
  cluster: StandaloneGatewaySettings,
): Promise<StandaloneGateway> {
  return withRateLimitedLogs(given, async (loggers) => {
    const options = { ...given, ...loggers };
    const backend = new RemoteBackend(options, cluster);
    const frontend = new ListeningFrontend(options, backend, new StepTimes(options.logger));
    const started = await assemble(backend, frontend);
    return { ...started, connected: backend.untilConnected().then(() => frontend.untilServing()) };
  });
}
