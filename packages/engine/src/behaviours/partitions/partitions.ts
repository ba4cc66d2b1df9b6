/** Counts the partitions, and reports whether this partition is ready while partitions are being added (ADR 165). */
import type { EngineEnvironment } from '../../kernel/environment.js';
import type { EngineState } from '../../state/engine-state.js';

/** The state and environment of a partition. Both an engine and a `Processing` satisfy this interface. */
interface Partition {
  readonly state: EngineState;
  readonly environment: Pick<EngineEnvironment, 'partitionId' | 'partitionCount'>;
}

/** Returns the number of partitions, including partitions that are still being added. */
export function currentPartitionCount({ state, environment }: Partition): number {
  return Math.max(environment.partitionCount, state.scaling.value.partitionCount);
}

/**
 * Returns the number of partitions that are ready, which means that they have received the definitions and other cluster-wide
 * state. Only partition 1 and the newest partitions know the latest count.
 */
export function readyPartitionCount({ state, environment }: Partition): number {
  return Math.max(environment.partitionCount, state.scaling.value.readyPartitionCount);
}

export function isAddedPartition({ environment }: Partition): boolean {
  return environment.partitionId > environment.partitionCount;
}

/**
 * Whether this partition is ready: it has the definitions and other cluster-wide state, and it receives the signals of all other
 * partitions.
 */
export function isReadyPartition(partition: Partition): boolean {
  return partition.environment.partitionId <= readyPartitionCount(partition);
}

/** Whether definitions and cluster variables may be missing here, because they are still being copied. */
export function awaitsDefinitions(partition: Partition): boolean {
  return isAddedPartition(partition) && !partition.state.scaling.value.hasDefinitions;
}
