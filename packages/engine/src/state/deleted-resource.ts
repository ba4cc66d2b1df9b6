/**
 * Remembers that a resource was deleted by a command from another partition. Such commands can arrive twice or out of order. This
 * record ensures that the deletion runs only once, and that a late copy of the deployment does not bring the resource back.
 */
import { NO_KEY } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_1 } from '@grevy/protocol/schema';

export const deletedResource = object((field) => ({
  resourceKey: field.key(),
  /**
   * The key of a command distribution to the other partitions. This entry for the deleted resource stays in the state until that
   * distribution and all earlier ones have finished.
   */
  distributionKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_1),
}));
