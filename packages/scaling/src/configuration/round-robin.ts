/** Distributes partitions over brokers with the ROUND_ROBIN scheme of spec 15 §3. */
import type { ClusterDimensions } from './dimensions.js';

/** The brokers of a partition, its preferred leader first. Brokers are sorted as text: 10 comes before 2. */
export function roundRobin(
  partitionId: number,
  brokerIds: readonly number[],
  replicationFactor: number,
): readonly number[] {
  const members = [...brokerIds].sort((a, b) => (String(a) < String(b) ? -1 : 1));
  const placed = Array.from(
    { length: replicationFactor },
    (_, offset) => members[(partitionId - 1 + offset) % members.length] ?? 0,
  );
  const [primary, ...others] = placed;
  const isDescending = Math.floor((partitionId - 1) / members.length) % 2 === 0;
  return primary === undefined ? [] : [primary, ...(isDescending ? others : others.reverse())];
}

/** Returns the brokers that hold a partition's replicas in a new cluster, where the broker ids are consecutive. */
export function replicasOf(
  partitionId: number,
  { clusterSize, replicationFactor }: ClusterDimensions,
): readonly number[] {
  const brokerIds = Array.from({ length: clusterSize }, (_, brokerId) => brokerId);
  return roundRobin(partitionId, brokerIds, replicationFactor);
}

/** The partitions of a broker in a new cluster, ascending. */
export function partitionsOf(brokerId: number, dimensions: ClusterDimensions): readonly number[] {
  return Array.from({ length: dimensions.partitionsCount }, (_, index) => index + 1).filter((partitionId) =>
    replicasOf(partitionId, dimensions).includes(brokerId),
  );
}
