/** The runtime instructions of a process instance, by its key; most instances have none (spec 30 §7.3). */
import { object } from '@grevy/protocol/schema';

export const runtimeInstructions = object((field) => ({
  /** The instance is terminated when one of these elements ends. */
  afterElementIds: field.identifiers(),
  /** Whether an element in `afterElementIds` has ended, so that the instance's termination has been requested. */
  isInterrupted: field.boolean(false),
}));
