/** SCHEDULE (spec 12 §12.11.6): pauses, resumes and lists the timer start events of processes. The value type is Grevy's own. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_4 } from '../schema/since.js';
import { timer } from './timer.js';

/** Only this partition runs start timers. */
export const SCHEDULE_PARTITION_ID = 1;

/**
 * The due date at which a start timer is parked if re-evaluating its cycle expression fails (ADR 129). It is the start of the
 * year 3000, so the timer does not fire.
 */
export const PARKED_MS = 32_503_680_000_000;

const scheduleEntry = object((field) => ({
  tenantId: field.identifier(),
  bpmnProcessId: field.identifier(),
  processDefinitionKey: field.key(),
  elementId: field.identifier(),
  timerKey: field.key(),
  paused: field.boolean(false),
  timeZone: field.identifier(),
  /** The next due dates, as date-times with the offset of `timeZone`. */
  nextRuns: field.identifiers(),
}));
export type ScheduleEntry = Infer<typeof scheduleEntry>;

export const schedule = object((field) => ({
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  bpmnProcessId: field.identifier(''),
  /**
   * The ID of the timer start event. An empty ID means all timer start events of the process, including those of later versions.
   */
  elementId: field.identifier(''),
  /** In an event record, the IDs of all timer start events that are paused from now on. */
  pausedElementIds: field.identifiers(),
  /** Limits a query to one definition. */
  processDefinitionKey: field.key(NO_KEY),
  /**
   * A query lists the definitions with keys above this cursor. In the result, it is the cursor of the next page, or `NO_KEY`
   * after the last page.
   */
  cursorKey: field.key(NO_KEY),
  entries: field.listOf(scheduleEntry),
  /**
   * The start timers of one process. A query for a single `bpmnProcessId` fills this field, all fields below it, and
   * `pausedElementIds`. It leaves `entries` empty. Other queries do not fill these fields.
   */
  timers: field.listOf(timer, STORED_ONLY_SINCE_1_4),
  /** The MD5 of the latest version's file in hexadecimal; empty if the process is not deployed. */
  checksum: field.identifier('', STORED_ONLY_SINCE_1_4),
  nowMs: field.long(0, STORED_ONLY_SINCE_1_4),
  timeZone: field.identifier('', STORED_ONLY_SINCE_1_4),
}));
export type ScheduleValue = Infer<typeof schedule>;

export const scheduleIntents = {
  PAUSE: command(0),
  PAUSED: event(1),
  RESUME: command(2),
  RESUMED: event(3),
  /** QUERY and QUERIED are never written to a log. */
  QUERY: command(4),
  QUERIED: event(5),
} as const;
