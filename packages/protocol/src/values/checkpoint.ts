/** CHECKPOINT (spec 03 §8.31): a point of the log that a backup refers to. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const checkpoint = object((field) => ({
  /** Id of the backup. */
  checkpointId: field.long(-1),
  /** Log position of the checkpoint command, in events. */
  checkpointPosition: field.long(-1),
}));

export const checkpointIntents = {
  CREATE: command(0),
  CREATED: event(1),
  /** The id is not above the current checkpoint, which the value shows. */
  IGNORED: event(2),
} as const;
