/**
 * CATCH_UP (ADR 106): a resumed call hierarchy processes the events that it missed while suspended, one by one in chronological
 * order.
 */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const catchUp = object((field) => ({
  /** The root process instance of the call hierarchy that is catching up. */
  processInstanceKey: field.key(),
  /** The step number that the next CONTINUE command must have, so that a repeated command has no effect. */
  step: field.long(0),
  /** The partition that is to be sent a FLUSH command. It is only set in FLUSH_PLANNED. */
  partitionId: field.int(0),
}));
export type CatchUpValue = Infer<typeof catchUp>;

export const catchUpIntents = {
  /**
   * A resumed instance is added to the catch-up of its call hierarchy. The timers and deferred commands that it missed while
   * suspended are queued for processing. The record has the instance's key.
   */
  JOINED: event(0),
  /**
   * EVENT_MISSED records a timer or deferred command that an instance missed while it was suspended. EVENT_RELEASED records that
   * this timer or command is now being processed. Both have its key.
   */
  EVENT_MISSED: event(1),
  EVENT_RELEASED: event(2),
  CONTINUE: command(3),
  FLUSH_PLANNED: event(4),
  FLUSHING: event(5),
  /**
   * Asks another partition to reply with CONTINUE. Replies arrive in order, so that reply shows that the other partition has
   * answered all earlier commands.
   */
  FLUSH: command(6),
  FLUSHED: event(7),
  ENDED: event(8),
} as const;
