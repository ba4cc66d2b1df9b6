/** The edits that make up a change. Each returns a new configuration, and `nextVersion` prepares the result for storing. */
import type {
  BrokerConfiguration,
  ClusterConfiguration,
  CompletedChange,
  PartitionConfiguration,
  Placement,
  ReplicaConfiguration,
} from './cluster-configuration.js';
import { brokerOf, replicasOfBroker } from './queries.js';

/** Increments the version of the configuration, and the version of each broker that the edit affects. */
export function nextVersion(
  stored: ClusterConfiguration,
  edited: ClusterConfiguration,
  nowMs: number,
): ClusterConfiguration {
  const summaryOf = (configuration: ClusterConfiguration, brokerId: number) =>
    JSON.stringify([brokerOf(configuration, brokerId)?.state, replicasOfBroker(configuration, brokerId)]);
  return {
    ...edited,
    version: stored.version + 1,
    brokers: edited.brokers.map((broker) =>
      summaryOf(stored, broker.id) === summaryOf(edited, broker.id)
        ? broker
        : { ...broker, version: broker.version + 1, lastUpdatedAt: nowMs },
    ),
  };
}

/**
 * Sets a broker's state, and adds the broker if it is new. A new broker gets a NATS server name that was never used before,
 * because NATS ignores the name of a removed server for minutes.
 */
export function withBroker(
  configuration: ClusterConfiguration,
  id: number,
  state: BrokerConfiguration['state'],
): ClusterConfiguration {
  const broker = brokerOf(configuration, id) ?? {
    id,
    serverName: `broker-${id}-${configuration.version + 1}`,
    version: 0,
    lastUpdatedAt: 0,
  };
  const brokers = [...withoutBroker(configuration, id).brokers, { ...broker, state }];
  return { ...configuration, brokers: brokers.sort((one, other) => one.id - other.id) };
}

export function withoutBroker(configuration: ClusterConfiguration, id: number): ClusterConfiguration {
  return { ...configuration, brokers: configuration.brokers.filter((broker) => broker.id !== id) };
}

/** Replaces the partition, or appends it if it is new. */
export function withPartition(
  configuration: ClusterConfiguration,
  partition: PartitionConfiguration,
): ClusterConfiguration {
  const partitions = [...configuration.partitions];
  partitions[partition.id - 1] = partition;
  return { ...configuration, partitions };
}

export function withReplica(
  partition: PartitionConfiguration,
  replica: ReplicaConfiguration,
): PartitionConfiguration {
  const replicas = [...withoutReplicas(partition, [replica.brokerId]).replicas, replica];
  return { ...partition, replicas: replicas.sort((one, other) => other.priority - one.priority) };
}

export function withoutReplicas(
  partition: PartitionConfiguration,
  brokerIds: readonly number[],
): PartitionConfiguration {
  const replicas = partition.replicas.filter(({ brokerId }) => !brokerIds.includes(brokerId));
  return { ...partition, replicas };
}

/**
 * Assigns the partition's NATS streams to these brokers. NATS places streams by a server tag, so a new tag is derived from the
 * partition ID and the next configuration version.
 */
export function withPlacement(
  partition: PartitionConfiguration,
  brokerIds: readonly number[],
  { version }: ClusterConfiguration,
): PartitionConfiguration {
  const placement: Placement = { tag: `partition:${partition.id}:${version + 1}`, brokerIds };
  return { ...partition, placement, previousPlacement: partition.placement };
}

export function withRequestPartitionCount(
  configuration: ClusterConfiguration,
  requestPartitionCount: number,
): ClusterConfiguration {
  const { routing } = configuration;
  if (routing.requestPartitionCount === requestPartitionCount) return configuration;
  return { ...configuration, routing: { ...routing, version: routing.version + 1, requestPartitionCount } };
}

/** Ends the pending change, if there is one. */
export function withChangeEnded(
  configuration: ClusterConfiguration,
  status: CompletedChange['status'],
  nowMs: number,
): ClusterConfiguration {
  const { pendingChange } = configuration;
  if (pendingChange === undefined) return configuration;
  const { id, startedAt, replicationFactor } = pendingChange;
  return {
    ...configuration,
    ...(status === 'COMPLETED' && { replicationFactor }),
    pendingChange: undefined,
    lastChange: { id, status, startedAt, completedAt: nowMs },
  };
}
