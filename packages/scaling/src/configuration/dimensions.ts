/** How many brokers, partitions and replicas a cluster has. */

export interface ClusterDimensions {
  readonly clusterSize: number;
  readonly partitionsCount: number;
  readonly replicationFactor: number;
}

/** Copies only the three dimensions out of a larger settings object. */
export function dimensionsOf({
  partitionsCount,
  clusterSize,
  replicationFactor,
}: ClusterDimensions): ClusterDimensions {
  return { partitionsCount, clusterSize, replicationFactor };
}

export function isClusterDimensions(value: unknown): value is ClusterDimensions {
  if (typeof value !== 'object' || value === null) return false;
  const { clusterSize, partitionsCount, replicationFactor }: Partial<ClusterDimensions> = value;
  return [clusterSize, partitionsCount, replicationFactor].every(Number.isSafeInteger);
}

export function hasSameDimensions(one: ClusterDimensions, other: ClusterDimensions): boolean {
  return formatDimensions(one) === formatDimensions(other);
}

export function formatDimensions({
  partitionsCount,
  clusterSize,
  replicationFactor,
}: ClusterDimensions): string {
  const partitions = partitionsCount === 1 ? '1 partition' : `${partitionsCount} partitions`;
  const brokers = clusterSize === 1 ? '1 broker' : `${clusterSize} brokers`;
  return `${partitions}, ${brokers} and replication factor ${replicationFactor}`;
}
