/** LOWEST_KEY (ADR 76): a partition issues only keys above a counter from now on. The value type is Grevy's own. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1 } from '../schema/since.js';

export const lowestKey = object((field) => ({
  /** The key counter (the part of a key without the partition ID) above which new keys are issued. */
  counter: field.long(0),
  /** In a SKIPPED event, the counter of the last key that was issued before the counter jumped ahead to `counter`. */
  previousCounter: field.long(0, STORED_ONLY_SINCE_1_1),
}));

export const lowestKeyIntents = {
  RAISE: command(0),
  RAISED: event(1),
  /**
   * Records of the partition were lost. New keys and positions therefore continue above `counter`, so that they do not repeat
   * those of the lost records (ADR 76).
   */
  SKIPPED: event(2, STORED_ONLY_SINCE_1_1),
} as const;
