/** MESSAGE_BATCH (spec 03 §8.21): messages whose time to live has ended. */
import { command } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const messageBatch = object((field) => ({
  messageKeys: field.keys(),
}));

export const messageBatchIntents = {
  EXPIRE: command(0),
} as const;
