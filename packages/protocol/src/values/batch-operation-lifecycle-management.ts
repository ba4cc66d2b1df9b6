/**
 * BATCH_OPERATION_LIFECYCLE_MANAGEMENT (spec 20 §11, ADR 124): a batch operation changes its state. The coordinating partition
 * decides, and forwards the command to the other partitions.
 */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const batchOperationLifecycleManagement = object((field) => ({
  batchOperationKey: field.key(),
  /** The partition that reports to the coordinator, in COMPLETE_PARTITION and FAIL; otherwise 0. */
  partitionId: field.int(0),
  /** The reason why the operation failed. It is only set in FAIL and FAILED. */
  errorMessage: field.string(''),
}));
export type BatchOperationLifecycleManagementValue = Infer<typeof batchOperationLifecycleManagement>;

export const batchOperationLifecycleManagementIntents = {
  CANCEL: command(0),
  CANCELED: event(1),
  SUSPEND: command(2),
  SUSPENDED: event(3),
  RESUME: command(4),
  RESUMED: event(5),
  /**
   * On the coordinator, this event means that all partitions are done. On any other partition, it means that this partition is
   * done.
   */
  COMPLETED: event(6),
  FAILED: event(7),
  FAIL: command(200),
  /** Starts the execution, once all selected items have been written to the log. */
  START: command(201),
  STARTED: event(202),
  COMPLETE_PARTITION: command(203),
  PARTITION_COMPLETED: event(204),
} as const;
