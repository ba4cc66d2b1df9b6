/** The queries with which brokers and the coordinator read a configuration. */
import type {
  BrokerConfiguration,
  ClusterConfiguration,
  PartitionConfiguration,
  ReplicaConfiguration,
  Restore,
} from './cluster-configuration.js';
import type { ClusterDimensions } from './dimensions.js';

/**
 * Returns whether the configuration has ever changed. Until then, every broker's settings must match those of the first start.
 */
export function hasChanged({ version }: ClusterConfiguration): boolean {
  return version > 1;
}

export function isCopy(configuration: ClusterConfiguration | undefined): boolean {
  return configuration?.restore?.isCopy === true;
}

/**
 * Returns the ID of the restore if the restored cluster is isolated from the original cluster, and otherwise undefined. An
 * isolated cluster derives its NATS route passwords from this ID.
 */
export function isolatedRestoreId(restore: Restore | undefined): string | undefined {
  return restore?.isIsolated === true ? restore.id : undefined;
}

export function brokerOf(
  { brokers }: ClusterConfiguration,
  brokerId: number,
): BrokerConfiguration | undefined {
  return brokers.find(({ id }) => id === brokerId);
}

export function partitionOf(
  { partitions }: ClusterConfiguration,
  partitionId: number,
): PartitionConfiguration | undefined {
  return partitions[partitionId - 1];
}

export function replicaOf(
  configuration: ClusterConfiguration,
  partitionId: number,
  brokerId: number,
): ReplicaConfiguration | undefined {
  return partitionOf(configuration, partitionId)?.replicas.find((replica) => replica.brokerId === brokerId);
}

/** Returns the ids of the partitions that a broker must have open, in ascending order. */
export function partitionsToOpen(configuration: ClusterConfiguration, brokerId: number): readonly number[] {
  return configuration.partitions
    .filter(({ id, state }) => {
      const replica = replicaOf(configuration, id, brokerId);
      return state === 'ACTIVE' && replica !== undefined && replica.state !== 'LEAVING';
    })
    .map(({ id }) => id);
}

/**
 * Returns the IDs of the partitions in which the broker has an ACTIVE replica. The broker's startup waits for these partitions.
 */
export function activePartitionsOf(configuration: ClusterConfiguration, brokerId: number): readonly number[] {
  return partitionsToOpen(configuration, brokerId).filter(
    (partitionId) => replicaOf(configuration, partitionId, brokerId)?.state === 'ACTIVE',
  );
}

/** The brokers that may lead a partition, the preferred leader first. */
export function electableBrokers({ replicas }: PartitionConfiguration): readonly number[] {
  return replicas
    .filter(({ state }) => state === 'ACTIVE')
    .sort((one, other) => other.priority - one.priority || one.brokerId - other.brokerId)
    .map(({ brokerId }) => brokerId);
}

/**
 * Returns the tags of a broker's `nats-server`. NATS places a stream on the servers that have the stream's tag. A moving stream
 * still has its old tag, so its new servers get that tag too. Otherwise NATS would not add them as replicas (ADR 165).
 */
export function placementTagsOf({ partitions }: ClusterConfiguration, brokerId: number): readonly string[] {
  return partitions.flatMap(({ placement, previousPlacement }) => {
    const previousTags = previousPlacement === undefined ? [] : [previousPlacement.tag];
    if (placement.brokerIds.includes(brokerId)) return [...previousTags, placement.tag];
    return previousPlacement?.brokerIds.includes(brokerId) === true ? previousTags : [];
  });
}

/** Whether a change is going to add partitions, or some do not take new instances yet. */
export function isAddingPartitions({ partitions, routing, pendingChange }: ClusterConfiguration): boolean {
  const isPlanned =
    pendingChange?.pending.some(({ operation }) => operation === 'PARTITION_BOOTSTRAP') === true;
  return isPlanned || routing.requestPartitionCount < partitions.length;
}

/**
 * Returns the cluster size, partition count and replication factor that the topology reports. Only ACTIVE partitions are counted.
 */
export function currentDimensions(configuration: ClusterConfiguration): ClusterDimensions {
  return {
    clusterSize: configuration.brokers.length,
    partitionsCount: configuration.partitions.filter(({ state }) => state === 'ACTIVE').length,
    replicationFactor: configuration.replicationFactor,
  };
}

/** Returns a broker's replicas in any state, ordered by partition. */
export function replicasOfBroker(
  { partitions }: ClusterConfiguration,
  brokerId: number,
): readonly (ReplicaConfiguration & { readonly partitionId: number })[] {
  return partitions.flatMap(({ id, replicas }) =>
    replicas
      .filter((replica) => replica.brokerId === brokerId)
      .map((replica) => ({ ...replica, partitionId: id })),
  );
}

/** Returns the ID of the next change. Changes and purges share one sequence, which starts at 1. */
export function nextChangeId({ pendingChange, lastChange }: ClusterConfiguration): number {
  return ((pendingChange ?? lastChange)?.id ?? 0) + 1;
}

/** Whether a change is pending, or a cancelled one has left a step to finish. */
export function isChanging({ pendingChange, brokers, partitions }: ClusterConfiguration): boolean {
  return (
    pendingChange !== undefined ||
    brokers.some(({ state }) => state !== 'ACTIVE') ||
    partitions.some(({ previousPlacement }) => previousPlacement !== undefined)
  );
}

/** Returns the partitions whose streams no longer have their initial placement. */
export function movedPartitions({ partitions }: ClusterConfiguration): readonly PartitionConfiguration[] {
  return partitions.filter(({ id, placement }) => placement.tag !== `partition:${id}`);
}
