/**
 * Remembers a resource whose deletion another partition has distributed. Distributed commands may be repeated and reordered, so
 * this ensures that the deletion runs once, and that a late copy of the deployment does not bring the resource back.
 */
import { NO_KEY } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_1 } from '@grevy/protocol/schema';

export const deletedResource = object((field) => ({
  resourceKey: field.key(),
  /** The key of a command distribution. This row is kept until that distribution and all earlier ones have finished. */
  distributionKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_1),
}));
