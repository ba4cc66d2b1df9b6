/** What has happened in a process instance, and how it was at any point in time. */
import { listOf, object } from '../schema/composites.js';
import { type Result, typedAs } from '../schema/result.js';
import { date, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { actor } from './actor.js';

export type StepKind =
  | 'ELEMENT_STARTED'
  | 'ELEMENT_COMPLETED'
  | 'ELEMENT_TERMINATED'
  | 'JOB_FAILED'
  | 'INCIDENT_CREATED'
  | 'INCIDENT_RESOLVED'
  | 'VARIABLE_SET';

export const instanceStep = object({
  /** Of the record; several things can happen in one. */
  position: int64,
  /** Null where only the order is known. */
  date: nullable(date),
  kind: typedAs<StepKind>(text),
  /** Null for what concerns the process instance itself. */
  elementInstanceKey: nullable(key),
  elementId: nullable(text),
  /** Name of the element or of the variable, or the message of the incident or failure. */
  text,
  /** Of a job that has failed; else null. */
  retriesLeft: nullable(integer),
});

export type InstanceStep = Result<typeof instanceStep>;

export const instanceSteps = object({
  steps: listOf(instanceStep),
  /** There are more steps than a result holds. */
  isIncomplete: flag,
  /** The username, if a person has started the instance. */
  startedBy: optional(text),
});

export type InstanceSteps = Result<typeof instanceSteps>;

export const historyEntry = object({
  elementInstanceKey: key,
  /** The element instance that it is directly in; null in the process instance itself. */
  scopeKey: nullable(key),
  elementId: text,
  elementName: text,
  type: text,
  state: text,
  /** It ended in a gap of the history; its state is `TERMINATED`. */
  isOutcomeUnknown: flag,
  hasIncident: flag,
  /** Null if it began before the history that is kept. */
  startDate: nullable(date),
  endDate: nullable(date),
  /** Whether it has entries of its own. */
  hasChildren: flag,
  calledProcessInstanceKey: nullable(key),
});

export type HistoryEntry = Result<typeof historyEntry>;

export const historyPage = object({
  entries: listOf(historyEntry),
  hasMore: flag,
});

export type HistoryPage = Result<typeof historyPage>;

export const instanceAt = object({
  state: text,
  elements: listOf(
    object({ elementInstanceKey: key, elementId: text, type: text, state: text, hasIncident: flag }),
  ),
  takenFlowIds: listOf(text),
  variables: listOf(object({ variableKey: key, scopeKey: key, name: text, value: text })),
  /** Positions at which something in the instance has changed, ascending: the steps of a time slider. */
  positions: listOf(int64),
  /** There are more elements, variables or positions than a result holds. */
  isIncomplete: flag,
});

export type InstanceAt = Result<typeof instanceAt>;

export const variableChange = object({
  /** JSON text. */
  value: text,
  /** Only the beginning of the value was kept, or is shown here. */
  isTruncated: flag,
  date,
  /** Of the record that has set it. */
  position: int64,
  /** Null if nobody knows: older versions did not note it. */
  changedBy: nullable(actor),
  /** The job with which the value came; null if it came in another way. */
  jobKey: nullable(key),
  jobType: nullable(text),
});

export type VariableChange = Result<typeof variableChange>;
