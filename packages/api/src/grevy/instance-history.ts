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
  /** The position of the step's record. Several steps can share one record. */
  position: int64,
  /** The date of the step, or null if only its order is known. */
  date: nullable(date),
  kind: typedAs<StepKind>(text),
  /** The key of the element instance, or null if the step concerns the process instance itself. */
  elementInstanceKey: nullable(key),
  elementId: nullable(text),
  /** Name of the element or of the variable, or the message of the incident or failure. */
  text,
  /** The remaining retries of a failed job. It is null for other kinds of steps. */
  retriesLeft: nullable(integer),
});

export type InstanceStep = Result<typeof instanceStep>;

export const instanceSteps = object({
  steps: listOf(instanceStep),
  /** Whether steps were left out because the result reached its size limit. */
  isIncomplete: flag,
  /** The username, if a person has started the instance. */
  startedBy: optional(text),
});

export type InstanceSteps = Result<typeof instanceSteps>;

export const historyEntry = object({
  elementInstanceKey: key,
  /** The key of the parent element instance, or null if the parent is the process instance. */
  scopeKey: nullable(key),
  elementId: text,
  elementName: text,
  type: text,
  state: text,
  /** Whether the element ended during a gap in the history. Its state is then reported as `TERMINATED`. */
  isOutcomeUnknown: flag,
  hasIncident: flag,
  /** When the element started, or null if that was before the beginning of the retained history. */
  startDate: nullable(date),
  endDate: nullable(date),
  /** Whether the element instance has child entries. */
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
  /** Whether `elements`, `variables` or `positions` is incomplete because the result reached its size limit. */
  isIncomplete: flag,
});

export type InstanceAt = Result<typeof instanceAt>;

export const variableChange = object({
  /** The variable's value as JSON text. */
  value: text,
  /** Whether `value` is truncated, either when it was stored or for this response. */
  isTruncated: flag,
  date,
  /** The position of the record that set the value. */
  position: int64,
  /** The actor who set the value, or null if the history names none. */
  changedBy: nullable(actor),
  /** The key of the job that set the value, or null if no job set it. */
  jobKey: nullable(key),
  jobType: nullable(text),
});

export type VariableChange = Result<typeof variableChange>;
