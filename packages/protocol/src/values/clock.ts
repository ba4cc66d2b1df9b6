/** CLOCK (spec 30 §11, ADR 154): the time of the engine is pinned, moved or reset, for tests. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_6, STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

export const clock = object((field) => ({
  /** The clock's time in epoch milliseconds. It is set in PIN, PINNED and QUERIED. */
  time: field.long(0),
  /**
   * In ADD, the milliseconds by which the clock moves. In SET_OFFSET and OFFSET_SET, the milliseconds by which it is ahead of the
   * system clock.
   */
  offset: field.long(0, STORED_ONLY_SINCE_8_9),
}));
export type ClockValue = Infer<typeof clock>;

export const clockIntents = {
  PIN: command(0),
  RESET: command(1),
  PINNED: event(2),
  RESETTED: event(3),
  /**
   * Grevy's own command for `/actuator/clock/add` and `/v2/clock/add`. The other partitions receive the result as PIN or
   * SET_OFFSET.
   */
  ADD: command(100, STORED_ONLY_SINCE_8_9),
  SET_OFFSET: command(101, STORED_ONLY_SINCE_8_9),
  OFFSET_SET: event(102, STORED_ONLY_SINCE_8_9),
  /** Reads the leader's time for `GET /v2/clock`. Neither QUERY nor QUERIED is written to a log. */
  QUERY: command(103, STORED_ONLY_SINCE_1_6),
  QUERIED: event(104, STORED_ONLY_SINCE_1_6),
} as const;
