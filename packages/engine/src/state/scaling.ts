/** What a partition knows of partitions that were added after the first start (ADR 165). */
import { NO_KEY } from '@grevy/protocol';
import { object } from '@grevy/protocol/schema';

export const scalingStatus = object((field) => ({
  /** The partition counts of the last ANNOUNCED or SCALED_UP event, or 0 if there was none. */
  partitionCount: field.int(0),
  readyPartitionCount: field.int(0),
  /** Whether all definitions have been copied to this partition. It is set only on a partition that was added. */
  hasDefinitions: field.boolean(false),
  /**
   * The key of the last step of a scale-up that this partition has applied. One partition generates the keys of all steps, so a
   * later step has a higher key.
   */
  lastStepKey: field.key(NO_KEY),
}));
