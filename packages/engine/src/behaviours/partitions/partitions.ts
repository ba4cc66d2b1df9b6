/** Which partitions there are, and what this one may do while partitions are added (ADR 165). */
import type { EngineEnvironment } from '../../kernel/environment.js';
import type { EngineState } from '../../state/engine-state.js';

/** An engine, or one of its batches. */
interface Partition {
  readonly state: EngineState;
  readonly environment: Pick<EngineEnvironment, 'partitionId' | 'partitionCount'>;
}

/** All partitions, including those that are being added. */
export function currentPartitionCount({ state, environment }: Partition): number {
  return Math.max(environment.partitionCount, state.scaling.status.partitionCount);
}

/** Partitions 1 to this count have the global state. Only the first partition and the newest ones know the latest count. */
export function readyPartitionCount({ state, environment }: Partition): number {
  return Math.max(environment.partitionCount, state.scaling.status.readyPartitionCount);
}

export function isAddedPartition({ environment }: Partition): boolean {
  return environment.partitionId > environment.partitionCount;
}

/** Whether it has the global state, and all other partitions send it their signals. */
export function isReadyPartition(partition: Partition): boolean {
  return partition.environment.partitionId <= readyPartitionCount(partition);
}

/** Whether definitions and cluster variables may be missing here, because they are still being copied. */
export function awaitsDefinitions(partition: Partition): boolean {
  return isAddedPartition(partition) && !partition.state.scaling.status.hasDefinitions;
}
