/** A command that this partition distributes to all others, until each has acknowledged it (spec 12 §12.12). */
import { VALUE_TYPES } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';

const pendingPartition = object((field) => ({ partitionId: field.int() }));

export const pendingDistribution = object((field) => ({
  /** The value of the COMMAND_DISTRIBUTION STARTED event, which contains the whole command. */
  started: field.object(VALUE_TYPES.COMMAND_DISTRIBUTION.value),
  /** The partitions that have not yet acknowledged the distributed command, in ascending order. */
  pending: field.listOf(pendingPartition),
}));
export type PendingDistribution = Infer<typeof pendingDistribution>;
