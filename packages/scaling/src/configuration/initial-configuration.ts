/** The first version of a cluster's configuration. A cluster that has none stored yet is laid out exactly like this. */
import type { ClusterConfiguration, PartitionConfiguration } from './cluster-configuration.js';
import type { ClusterDimensions } from './dimensions.js';
import { replicasOf } from './round-robin.js';

export function initialConfiguration(clusterId: string, dimensions: ClusterDimensions): ClusterConfiguration {
  const { clusterSize, partitionsCount, replicationFactor } = dimensions;
  return {
    version: 1,
    clusterId,
    replicationFactor,
    brokers: Array.from({ length: clusterSize }, (_, id) => ({
      id,
      state: 'ACTIVE',
      serverName: `broker-${id}`,
      version: 0,
      lastUpdatedAt: 0,
    })),
    partitions: Array.from({ length: partitionsCount }, (_, index) =>
      newPartition(index + 1, replicasOf(index + 1, dimensions), 'ACTIVE'),
    ),
    routing: { version: 1, requestPartitionCount: partitionsCount, messagePartitionCount: partitionsCount },
  };
}

/**
 * Creates a partition's configuration.
 * @param brokerIds its brokers, by descending priority
 */
export function newPartition(
  id: number,
  brokerIds: readonly number[],
  state: PartitionConfiguration['state'],
): PartitionConfiguration {
  return {
    id,
    state,
    replicas: brokerIds.map((brokerId, rank) => ({
      brokerId,
      state: 'ACTIVE',
      priority: brokerIds.length - rank,
    })),
    placement: { tag: `partition:${id}`, brokerIds },
  };
}
