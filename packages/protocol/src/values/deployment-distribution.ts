/** DEPLOYMENT_DISTRIBUTION (spec 03 §8.8): a legacy value type that only occurs in logs written before Zeebe 8.3. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const deploymentDistribution = object((field) => ({
  /** Receiving partition. */
  partitionId: field.int(),
}));

export const deploymentDistributionIntents = {
  DISTRIBUTING: event(0),
  COMPLETE: command(1),
  COMPLETED: event(2),
} as const;
