/** TIMER (spec 03 §8.25): a timer of an event, or of a process start event. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9 } from '../schema/since.js';

export const timer = object((field) => ({
  /** Element instance the timer belongs to; none for process start timers. */
  elementInstanceKey: field.key(),
  /** The timer's process instance. A start timer has `NO_KEY`, except in TRIGGERED, which names the instance that it started. */
  processInstanceKey: field.key(),
  /** The time at which the timer fires, in epoch milliseconds. */
  dueDate: field.long(),
  /** Element to trigger. */
  targetElementId: field.identifier(),
  /** The remaining repetitions, including the current one; -1 for an endless cycle. */
  repetitions: field.int(),
  processDefinitionKey: field.key(),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));
export type TimerValue = Infer<typeof timer>;

export const timerIntents = {
  CREATED: event(0),
  TRIGGER: banningCommand(1),
  TRIGGERED: event(2),
  /** A legacy intent. */
  CANCEL: banningCommand(3),
  CANCELED: event(4),
  MIGRATED: event(5, SINCE_8_9),
  /**
   * FIRE and RESCHEDULE are Grevy's own commands for operators (ADR 221). If the command has no key, `processInstanceKey` and
   * `targetElementId` identify the timer.
   */
  FIRE: command(100, SINCE_8_9),
  RESCHEDULE: command(101, SINCE_8_9),
} as const;
