/** The brokers and partitions that are out of service. Every report of a cluster's health derives them here, so all reports agree. */
import type { ClusterTopology } from './bus/bus.js';
import { partitionsInUse } from './bus/partitions-in-use.js';

export interface Outage {
  /** The members of the cluster that send no heartbeats. */
  readonly downBrokerIds: readonly number[];
  /** The partitions that have no healthy leader. */
  readonly unavailablePartitionIds: readonly number[];
}

/** The response to `Topology` lists only running brokers, so this gRPC trailer names the others, separated by commas. */
export const DOWN_BROKERS_TRAILER = 'grevy-down-brokers';

/** Without the log of its `nats-server`, nobody can tell these causes apart. */
export const NO_BROKER_CAUSES =
  'the brokers are down, or its contact points, its GREVY_CLUSTER_SECRET or its certificate do not match theirs';

/** The node IDs of all members, including those that are down. */
export function memberIdsOf({ brokerIds, clusterSize }: ClusterTopology): readonly number[] {
  return brokerIds ?? Array.from({ length: clusterSize }, (_, nodeId) => nodeId);
}

export function outageOf(topology: ClusterTopology): Outage {
  const { brokers } = topology;
  const served = brokers.flatMap(({ partitions }) =>
    partitions.filter(({ leader, health }) => leader && health === 'HEALTHY'),
  );
  return {
    downBrokerIds: memberIdsOf(topology).filter((id) => brokers.every(({ nodeId }) => nodeId !== id)),
    unavailablePartitionIds: partitionsInUse(topology).filter((id) =>
      served.every(({ partitionId }) => partitionId !== id),
    ),
  };
}

/** Returns one sentence for each broker and each partition, and none for a healthy cluster. */
export function formatOutage({ downBrokerIds, unavailablePartitionIds }: Outage): readonly string[] {
  return [
    ...downBrokerIds.map((id) => `Broker ${id} is down.`),
    ...unavailablePartitionIds.map((id) => `Partition ${id} has no healthy leader.`),
  ];
}
