/** PASSWORD (ADR 73): a user changes their own password. Only partition 1 has these records. */
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const password = object((field) => ({
  username: field.identifier(''),
  /**
   * The stored hash against which the gateway has verified the current password. The event has neither this hash nor `newHash`.
   */
  checkedHash: field.string(''),
  newHash: field.string(''),
}));

export const passwordIntents = {
  CHANGE: command(0),
  /** This event follows USER UPDATED, and does not change the state itself. */
  CHANGED: event(1),
} as const;
