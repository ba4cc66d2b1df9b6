/** CHECKPOINT (spec 03 §8.31): a point of the log that a backup refers to. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const checkpoint = object((field) => ({
  /** Id of the backup. */
  checkpointId: field.long(-1),
  /** The log position of the checkpoint command. It is only set in events. */
  checkpointPosition: field.long(-1),
}));

export const checkpointIntents = {
  CREATE: command(0),
  CREATED: event(1),
  /** The requested ID was not higher than the ID of the current checkpoint. The event's value shows the current checkpoint. */
  IGNORED: event(2),
} as const;
