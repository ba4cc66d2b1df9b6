/**
 * Enumerations inside record values (names as in JSON).
 *
 * The binary codec stores the index in these lists: append new names, never reorder or remove one. A new name also needs
 * its nearest old one in `record-format/names-of-8.3.ts` and `names-of-8.9.ts`.
 */

export const BPMN_ELEMENT_TYPES = [
  'UNSPECIFIED',
  'PROCESS',
  'SUB_PROCESS',
  'EVENT_SUB_PROCESS',
  'START_EVENT',
  'INTERMEDIATE_CATCH_EVENT',
  'INTERMEDIATE_THROW_EVENT',
  'BOUNDARY_EVENT',
  'END_EVENT',
  'SERVICE_TASK',
  'RECEIVE_TASK',
  'USER_TASK',
  'MANUAL_TASK',
  'TASK',
  'EXCLUSIVE_GATEWAY',
  'PARALLEL_GATEWAY',
  'EVENT_BASED_GATEWAY',
  'INCLUSIVE_GATEWAY',
  'SEQUENCE_FLOW',
  'MULTI_INSTANCE_BODY',
  'CALL_ACTIVITY',
  'BUSINESS_RULE_TASK',
  'SCRIPT_TASK',
  'SEND_TASK',
  'AD_HOC_SUB_PROCESS',
  'AD_HOC_SUB_PROCESS_INNER_INSTANCE',
] as const;
export type BpmnElementType = (typeof BPMN_ELEMENT_TYPES)[number];

export const BPMN_EVENT_TYPES = [
  'UNSPECIFIED',
  'CONDITIONAL',
  'ERROR',
  'ESCALATION',
  'LINK',
  'MESSAGE',
  'NONE',
  'SIGNAL',
  'TERMINATE',
  'TIMER',
  'COMPENSATION',
] as const;

/** Kinds of incidents. */
export const ERROR_TYPES = [
  'UNKNOWN',
  'IO_MAPPING_ERROR',
  'JOB_NO_RETRIES',
  'CONDITION_ERROR',
  'EXTRACT_VALUE_ERROR',
  'CALLED_ELEMENT_ERROR',
  'UNHANDLED_ERROR_EVENT',
  'MESSAGE_SIZE_EXCEEDED',
  'CALLED_DECISION_ERROR',
  'DECISION_EVALUATION_ERROR',
  'FORM_NOT_FOUND',
  'RESOURCE_NOT_FOUND',
  'EXECUTION_LISTENER_NO_RETRIES',
  'TASK_LISTENER_NO_RETRIES',
  'AD_HOC_SUB_PROCESS_NO_RETRIES',
  'SECRET_RESOLUTION_ERROR',
] as const;
export type ErrorType = (typeof ERROR_TYPES)[number];

/** The kinds of jobs (spec 30 §11). Their indexes are stored, so new kinds must be appended. */
export const JOB_KINDS = [
  'BPMN_ELEMENT',
  'EXECUTION_LISTENER',
  'TASK_LISTENER',
  'AD_HOC_SUB_PROCESS',
] as const;
export type JobKind = (typeof JOB_KINDS)[number];

/**
 * The events that listener jobs handle. CREATING to CANCELING are the events of user tasks. The indexes are stored, so new events
 * must be appended.
 */
export const JOB_LISTENER_EVENT_TYPES = [
  'UNSPECIFIED',
  'START',
  'END',
  'CREATING',
  'ASSIGNING',
  'UPDATING',
  'COMPLETING',
  'CANCELING',
  'BEFORE_ALL',
  'CANCEL',
] as const;
export type JobListenerEventType = (typeof JOB_LISTENER_EVENT_TYPES)[number];

/** The error type of the incident for a job without retries, by job kind. */
export const NO_RETRIES_ERROR_TYPES: Readonly<Record<JobKind, ErrorType>> = {
  BPMN_ELEMENT: 'JOB_NO_RETRIES',
  EXECUTION_LISTENER: 'EXECUTION_LISTENER_NO_RETRIES',
  TASK_LISTENER: 'TASK_LISTENER_NO_RETRIES',
  AD_HOC_SUB_PROCESS: 'AD_HOC_SUB_PROCESS_NO_RETRIES',
};

/** Kinds of DMN decision logic. */
export const DECISION_TYPES = [
  'DECISION_TABLE',
  'LITERAL_EXPRESSION',
  'CONTEXT',
  'INVOCATION',
  'LIST',
  'RELATION',
  'UNKNOWN',
] as const;

/** Where `SetVariables` writes: the scope that has the variable (`PROPAGATE`), or the given scope (`LOCAL`). */
export const VARIABLE_UPDATE_SEMANTICS = ['PROPAGATE', 'LOCAL'] as const;

/** The tenant of everything while multi-tenancy is off. */
export const DEFAULT_TENANT_ID = '<default>';

/** Element id of an `ERROR_THROWN` job, and of its incident, when no catch event matches the code. */
export const NO_CATCH_EVENT_FOUND = 'NO_CATCH_EVENT_FOUND';

/** The default tenant's ID as JSON. It is shown as the tenant of those record values for which Zeebe 8.3 stores no tenant. */
export const DEFAULT_TENANT_JSON = `"${DEFAULT_TENANT_ID}"`;
