/** What the events of batch operations do to the state (ADR 124). */
import { batchOperation } from '../state/batch-operations.js';
import type { Applier } from './applier.js';

type LifecycleApplier = Applier<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'>;

export const batchOperationCreated: Applier<'BATCH_OPERATION_CREATION'> = (state, key, value) => {
  const { partitionCount } = state.scaling.value;
  state.batchOperations.table.put(key, batchOperation.create({ value, partitionCount }));
};

export const batchOperationChunkCreated: Applier<'BATCH_OPERATION_CHUNK'> = (state, _key, value) => {
  state.batchOperations.addChunk(value);
};

export const batchOperationItemProcessed: Applier<'BATCH_OPERATION_EXECUTION'> = (state, key) => {
  state.batchOperations.removeNextItem(key);
};

export const batchOperationActivated: LifecycleApplier = (state, key) => {
  state.batchOperations.change(key, { state: 'ACTIVE' });
};

export const batchOperationSuspended: LifecycleApplier = (state, key) => {
  state.batchOperations.change(key, { state: 'SUSPENDED' });
};

export const batchOperationPartitionCompleted: LifecycleApplier = (state, key, { partitionId }) => {
  const { completedPartitions } = state.batchOperations.table.getOrThrow(key);
  state.batchOperations.change(key, { completedPartitions: [...completedPartitions, { partitionId }] });
};

export const batchOperationEnded: LifecycleApplier = (state, key) => {
  state.batchOperations.remove(key);
};
