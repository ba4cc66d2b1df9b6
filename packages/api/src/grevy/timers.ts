/** A timer that has been fired or rescheduled, and the timers that start instances. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const changedTimer = object({
  /** A rescheduled timer has a new one. */
  timerKey: key,
  /** The timer event. */
  elementId: text,
  /** Of a timer start event: the instance that firing it has started, else null. */
  processInstanceKey: nullable(key),
  dueDate: date,
});

export type ChangedTimer = Result<typeof changedTimer>;

/** The next run of a timer start event. */
export const startTimer = object({
  timerKey: key,
  elementId: text,
  dueDate: date,
  /** Runs that are left, with this one; -1 for no end. */
  repetitions: integer,
});

export type StartTimer = Result<typeof startTimer>;

const runs = {
  paused: flag,
  /** The zone in which the schedule counts, such as `Europe/Berlin` or `UTC+01:00`. */
  timeZone: text,
  /** Up to three, with the offset of `timeZone`. A paused schedule has none. */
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

/** The facts from which the check of a release predicts the start timers of a new version. */
export const scheduleState = object({
  /** The MD5 of the latest version's file in hexadecimal; null if the process is not deployed. */
  checksum: nullable(text),
  timers: listOf(object({ elementId: text, dueDate: date, repetitions: integer })),
  /** An empty ID stands for all timer start events. */
  pausedElementIds: listOf(text),
  /** The clock and the zone of the engine. */
  now: date,
  timeZone: text,
});

export type ScheduleState = Result<typeof scheduleState>;

// A misspelled field is refused, because leaving one out widens the change.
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
