/** The schemas for firing and rescheduling a timer, and for the timers that start instances. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const changedTimer = object({
  /** The key of the timer. Rescheduling gives a timer a new key. */
  timerKey: key,
  /** The ID of the timer event. */
  elementId: text,
  /**
   * The instance that the timer belongs to, or that was started by firing a timer start event. It is null if a timer start event
   * was rescheduled.
   */
  processInstanceKey: nullable(key),
  dueDate: date,
});

export type ChangedTimer = Result<typeof changedTimer>;

/** The next run of a timer start event. */
export const startTimer = object({
  timerKey: key,
  elementId: text,
  dueDate: date,
  /** The number of remaining runs, including this run. It is -1 if the timer repeats for ever. */
  repetitions: integer,
});

export type StartTimer = Result<typeof startTimer>;

const runs = {
  paused: flag,
  /** The time zone in which the schedule is evaluated, such as `Europe/Berlin` or `UTC+01:00`. */
  timeZone: text,
  /** The next runs, at most three, written with the offset of `timeZone`. A paused schedule has no runs. */
  nextRuns: listOf(date),
};

export const scheduledStartTimer = object({ ...startTimer.fields, ...runs });

export type ScheduledStartTimer = Result<typeof scheduledStartTimer>;

/** A timer start event of the latest version of a process. */
export const schedule = object({
  tenantId: text,
  processDefinitionId: text,
  processDefinitionKey: key,
  elementId: text,
  timerKey: key,
  ...runs,
});

export type Schedule = Result<typeof schedule>;

/**
 * The current state of a process's timer start events. The check before a deployment uses it to predict when the timers of a new
 * version will fire.
 */
export const scheduleState = object({
  /** The MD5 of the latest version's file in hexadecimal; null if the process is not deployed. */
  checksum: nullable(text),
  timers: listOf(object({ elementId: text, dueDate: date, repetitions: integer })),
  /** The IDs of the paused timer start events. An empty ID stands for all of them. */
  pausedElementIds: listOf(text),
  /** The clock and the zone of the engine. */
  now: date,
  timeZone: text,
});

export type ScheduleState = Result<typeof scheduleState>;

// Selects the schedules to change. A misspelled field is rejected, because ignoring it would select more schedules.
export const scheduleScope = object(
  { tenantId: optional(text, ''), processDefinitionId: text, elementId: optional(text) },
  'refused',
);

export const changedSchedule = object({
  tenantId: text,
  processDefinitionId: text,
  elementId: nullable(text),
  paused: flag,
});

export type ChangedSchedule = Result<typeof changedSchedule>;
