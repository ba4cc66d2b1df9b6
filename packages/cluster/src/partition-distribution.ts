/** Which brokers hold which partition: ROUND_ROBIN of spec 15 §3. */
import { isObject } from './jetstream/jetstream-api.js';

export interface ClusterConfiguration {
  readonly clusterSize: number;
  readonly partitionsCount: number;
  readonly replicationFactor: number;
}

/** The three numbers alone, out of settings that have more. */
export function clusterConfigurationOf({
  partitionsCount,
  clusterSize,
  replicationFactor,
}: ClusterConfiguration): ClusterConfiguration {
  return { partitionsCount, clusterSize, replicationFactor };
}

export function isClusterConfiguration(value: unknown): value is ClusterConfiguration {
  if (!isObject(value)) return false;
  const { clusterSize, partitionsCount, replicationFactor } = value;
  return [clusterSize, partitionsCount, replicationFactor].every(Number.isSafeInteger);
}

export function isSameConfiguration(one: ClusterConfiguration, other: ClusterConfiguration): boolean {
  return formatConfiguration(one) === formatConfiguration(other);
}

export function formatConfiguration({
  partitionsCount,
  clusterSize,
  replicationFactor,
}: ClusterConfiguration): string {
  const partitions = partitionsCount === 1 ? '1 partition' : `${partitionsCount} partitions`;
  const brokers = clusterSize === 1 ? '1 broker' : `${clusterSize} brokers`;
  return `${partitions}, ${brokers} and replication factor ${replicationFactor}`;
}

/** Brokers of a partition, its preferred leader first. Members are sorted as text: 10 comes before 2. */
export function replicasOf(partitionId: number, shape: ClusterConfiguration): readonly number[] {
  const { clusterSize, replicationFactor } = shape;
  const members = Array.from({ length: clusterSize }, (_, nodeId) => nodeId).sort((a, b) =>
    String(a) < String(b) ? -1 : 1,
  );
  const placed = Array.from(
    { length: replicationFactor },
    (_, offset) => members[(partitionId - 1 + offset) % clusterSize] ?? 0,
  );
  const [primary, ...others] = placed;
  const isDescending = Math.floor((partitionId - 1) / clusterSize) % 2 === 0;
  return primary === undefined ? [] : [primary, ...(isDescending ? others : others.reverse())];
}

/** Partitions that a broker holds a replica of, ascending. */
export function partitionsOf(nodeId: number, shape: ClusterConfiguration): readonly number[] {
  return Array.from({ length: shape.partitionsCount }, (_, index) => index + 1).filter((partitionId) =>
    replicasOf(partitionId, shape).includes(nodeId),
  );
}
