/** Which brokers hold which partition: ROUND_ROBIN of spec 15 §3. */
import { isObject } from './jetstream/jetstream-api.js';

export interface ClusterShape {
  readonly clusterSize: number;
  readonly partitionsCount: number;
  readonly replicationFactor: number;
}

/** The three numbers alone, out of settings that have more. */
export function shapeOf({ partitionsCount, clusterSize, replicationFactor }: ClusterShape): ClusterShape {
  return { partitionsCount, clusterSize, replicationFactor };
}

export function isShape(value: unknown): value is ClusterShape {
  if (!isObject(value)) return false;
  const { clusterSize, partitionsCount, replicationFactor } = value;
  return [clusterSize, partitionsCount, replicationFactor].every(Number.isSafeInteger);
}

export function isSameShape(one: ClusterShape, other: ClusterShape): boolean {
  return formatShape(one) === formatShape(other);
}

export function formatShape({ partitionsCount, clusterSize, replicationFactor }: ClusterShape): string {
  const partitions = partitionsCount === 1 ? '1 partition' : `${partitionsCount} partitions`;
  const brokers = clusterSize === 1 ? '1 broker' : `${clusterSize} brokers`;
  return `${partitions}, ${brokers} and replication factor ${replicationFactor}`;
}

/** Brokers of a partition, its preferred leader first. Members are sorted as text: 10 comes before 2. */
export function replicasOf(partitionId: number, shape: ClusterShape): readonly number[] {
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
export function partitionsOf(nodeId: number, shape: ClusterShape): readonly number[] {
  return Array.from({ length: shape.partitionsCount }, (_, index) => index + 1).filter((partitionId) =>
    replicasOf(partitionId, shape).includes(nodeId),
  );
}
