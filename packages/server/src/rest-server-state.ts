/** The broker as the API `/v2` shows it. */
import type { Broker } from '@grevy/broker';
import type { BrokerRequests } from '@grevy/cluster';
import type { Backups } from '@grevy/management';
import type { Runtime } from '@grevy/protocol';
import type { ConnectorReportStore, PartitionState, ServerState } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { listBackups } from './backup/list-backups.js';
import { brokerReport, diskOf, refreshStatuses, type ReportingBroker } from './broker-report.js';
import { partitionsOfCluster, reportsOfBrokers } from './cluster/cluster-state.js';
import { connectorReportsOfBrokers } from './cluster/connector-reports-of-brokers.js';

/**
 * Returns the view of the broker that the REST API uses.
 * @param cluster reaches the other partitions; it is undefined if all partitions are on this broker
 */
export function restServerState(
  own: ReportingBroker,
  cluster: BrokerRequests | undefined,
  backups: Backups | undefined,
  connectors: ConnectorReportStore,
  runtime: Runtime = SYSTEM_RUNTIME,
): ServerState {
  return {
    nodeId: own.nodeId,
    partitions: (isFresh = false, partitionId?: number) =>
      cluster === undefined
        ? ledPartitions(own.broker, isFresh)
        : partitionsOfCluster(cluster, isFresh, partitionId),
    disk: () => diskOf(own),
    brokers: async () =>
      cluster === undefined ? [await brokerReport(own)] : reportsOfBrokers(cluster, runtime),
    backups: () => listBackups(backups),
    connectors: cluster === undefined ? connectors : connectorReportsOfBrokers(cluster, runtime),
  };
}

/** The partitions that this broker leads. */
export async function ledPartitions(broker: Broker, isFresh: boolean): Promise<readonly PartitionState[]> {
  if (isFresh) await refreshStatuses(broker);
  return broker.partitions
    .filter(({ status }) => status.isFollower !== true)
    .map(({ partitionId, status: { health, hold, phase, confirmedPosition, flowControl } }) => ({
      partitionId,
      health,
      ...(hold && { hold }),
      ...(phase === 'PAUSED' && { isPaused: true as const }),
      position: confirmedPosition,
      backPressure: Number.isFinite(flowControl.limit)
        ? { inFlight: flowControl.inFlight, limit: flowControl.limit }
        : undefined,
    }));
}
