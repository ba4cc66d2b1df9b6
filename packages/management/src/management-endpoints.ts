/** All endpoints of the management server. */
import { brokerHealth, isBrokerReady, type ObservedBroker } from './broker-health.js';
import type { ManagedCluster } from './managed-cluster.js';
import { actuatorHealth, type GatewayState } from './endpoints/actuator-health.js';
import { backups, type Backups } from './endpoints/backups.js';
import { banning } from './endpoints/banning.js';
import { clock } from './endpoints/clock.js';
import { clusterChanges, type ManagedScaling } from './endpoints/cluster.js';
import { exporterConsents } from './endpoints/exporter-consent.js';
import { exporting } from './endpoints/exporting.js';
import { history, type HistoryControl } from './endpoints/history.js';
import { jobStreams } from './endpoints/job-streams.js';
import { loggers, type Loggers } from './endpoints/loggers.js';
import { partitions } from './endpoints/partitions.js';
import { probe } from './endpoints/probe.js';
import { prometheus } from './endpoints/prometheus.js';
import { purge, type ManagedPurge } from './endpoints/purge.js';
import { rebalance } from './endpoints/rebalance.js';
import { refusedRecords, type RefusedRecordsControl } from './endpoints/refused-records.js';
import { rules } from './endpoints/rules.js';
import type { Endpoint } from './endpoint.js';

export interface ManagedServer extends ObservedBroker {
  /** Returns the cluster. It is undefined or absent if this broker hosts all partitions alone. */
  cluster?(): ManagedCluster | undefined;
  gatewayState(): GatewayState;
  /** Returns the backups. It is undefined or absent if no backup store is configured. */
  backups?(): Backups | undefined;
  /** Returns the operations on the missing history of all brokers, or undefined until the server has started. */
  history?(): HistoryControl | undefined;
  /** Returns the operations on the refused records of all brokers, or undefined until the server has started. */
  refusedRecords?(): RefusedRecordsControl | undefined;
  /** Returns the operation that deletes all data, or undefined until the server has started. */
  purge?(): ManagedPurge | undefined;
  /** Returns the operations that change the cluster configuration, or undefined until the server has started. */
  scaling?(): ManagedScaling | undefined;
  /** The server's loggers, or undefined if their levels cannot be changed. */
  readonly loggers: Loggers | undefined;
  /** Whether the settings enable an endpoint. Probes are always enabled. */
  isEnabled(id: string): boolean;
}

export interface ManagementEndpoints {
  readonly endpoints: readonly Endpoint[];
  /** Stops the endpoints' background work. */
  close(): void;
}

export function managementEndpoints(server: ManagedServer): ManagementEndpoints {
  const { broker, gatewayState } = server;
  const cluster = () => server.cluster?.();
  // The state is RUNNING from when all ports serve until the shutdown begins.
  const isServing = () => gatewayState() === 'RUNNING';
  const isReady = () => isServing() && isBrokerReady(server);
  const exposition = () => broker()?.metrics.exposition() ?? Promise.resolve('');
  const health = actuatorHealth(server);
  const backupEndpoint = backups(() => server.backups?.());
  const endpoints: readonly Endpoint[] = [
    probe('/startup', isServing),
    probe('/ready', isReady),
    probe('/health', async () => isServing() && (await brokerHealth(server)).status === 'UP'),
    prometheus(exposition, isReady),
    health.endpoint,
    ...(server.loggers === undefined ? [] : [loggers(server.loggers)]),
    ...(server.rules === undefined ? [] : [rules(server.rules)]),
    partitions(broker),
    refusedRecords(() => server.refusedRecords?.()),
    ...exporterConsents(broker, cluster, (id) => server.isEnabled(id)),
    exporting(broker, cluster),
    banning(broker, cluster),
    jobStreams(broker),
    clock(broker),
    clusterChanges(
      () => server.scaling?.(),
      (id) => server.isEnabled(id),
    ),
    purge(() => server.purge?.()),
    rebalance(broker),
    backupEndpoint,
    // The backup endpoint is also served under the path that Camunda uses from 8.8 on.
    { ...backupEndpoint, path: '/actuator/backupRuntime' },
    history(() => server.history?.()),
  ];
  return {
    endpoints: endpoints.filter(({ id }) => id === undefined || server.isEnabled(id)),
    close: () => health.close(),
  };
}
