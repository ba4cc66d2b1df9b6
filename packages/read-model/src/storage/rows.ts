/** The rows that a partition changes, with their tables; what the columns mean stands in `schema.ts`. */
import type { TableDescription } from './row-table.js';

export interface ProcessInstanceRow {
  readonly key: number;
  definition: number;
  process: number;
  parent: number | null;
  parentElement: number | null;
  root: number | null;
  startedMs: number;
  since: number;
  state: number;
  endedMs: number | null;
  until: number | null;
  /** Active incidents in it and in what it has called. */
  incidents: number;
  /** 1 if `incidents` has ever been above 0. */
  hadIncident: number;
  /** See `joins.ts`. */
  tokens: string | null;
  /** A JSON list; null for none. */
  readonly tags: string | null;
  readonly businessId: string | null;
}

export const PROCESS_INSTANCES: TableDescription<ProcessInstanceRow> = {
  name: 'processInstances',
  fixed: [
    'definition',
    'process',
    'parent',
    'parentElement',
    'root',
    'startedMs',
    'since',
    'tags',
    'businessId',
  ],
  changing: ['state', 'endedMs', 'until', 'incidents', 'hadIncident', 'tokens'],
  isFinished: ({ endedMs }) => endedMs !== null,
};

export interface ElementInstanceRow {
  readonly key: number;
  readonly instance: number;
  readonly scope: number | null;
  element: number;
  /** Index in `BPMN_ELEMENT_TYPES`. */
  readonly type: number;
  startedMs: number;
  since: number;
  state: number;
  endedMs: number | null;
  until: number | null;
  /** Active incidents in it and in what it contains or has called. */
  incidents: number;
  /** Its own incident. */
  incident: number | null;
  /** The process instance that a call activity has started. */
  called: number | null;
  /** Of a multi-instance body: how many inner instances it will have. */
  cardinality: number;
  tokens: string | null;
}

export const ELEMENT_INSTANCES: TableDescription<ElementInstanceRow> = {
  name: 'elementInstances',
  fixed: ['instance', 'scope', 'element', 'type', 'startedMs', 'since'],
  changing: ['state', 'endedMs', 'until', 'incidents', 'incident', 'called', 'cardinality', 'tokens'],
  isFinished: ({ endedMs }) => endedMs !== null,
};

export interface VariableRow {
  readonly key: number;
  readonly instance: number;
  readonly scope: number | null;
  readonly name: number;
  value: string;
  isTruncated: number;
  changedMs: number;
  since: number;
  /** Who has set the value; null if nobody knows. */
  actor: number | null;
  /** The job with which it came. */
  job: number | null;
}

export const VARIABLES: TableDescription<VariableRow> = {
  name: 'variables',
  fixed: ['instance', 'scope', 'name'],
  changing: ['value', 'isTruncated', 'changedMs', 'since', 'actor', 'job'],
  // Thousands of rows with the beginning of a large value would take tens of megabytes.
  isFinished: ({ isTruncated }) => isTruncated === 1,
};

export interface IncidentRow {
  readonly key: number;
  readonly instance: number;
  readonly elementInstance: number | null;
  element: number;
  readonly job: number | null;
  readonly errorType: number;
  readonly message: string;
  readonly messageHash: number;
  cause: number;
  readonly createdMs: number;
  readonly since: number;
  state: number;
  until: number | null;
}

export const INCIDENTS: TableDescription<IncidentRow> = {
  name: 'incidents',
  fixed: [
    'instance',
    'elementInstance',
    'element',
    'job',
    'errorType',
    'message',
    'messageHash',
    'cause',
    'createdMs',
    'since',
  ],
  changing: ['state', 'until'],
};

export interface JobRow {
  readonly key: number;
  readonly instance: number;
  readonly elementInstance: number;
  element: number;
  readonly type: number;
  /** JSON text; null for none. */
  readonly headers: string | null;
  /** Index in `JOB_KINDS`. */
  readonly kind: number;
  /** Index in `JOB_LISTENER_EVENT_TYPES`. */
  readonly listenerEventType: number;
  readonly createdMs: number;
  updatedMs: number;
  /** Index in `JOB_STATES`. */
  state: number;
  /** One of `JobPhase`. */
  phase: number;
  endedMs: number | null;
  retries: number;
  worker: string;
  deadlineMs: number | null;
  retryMs: number | null;
  errorCode: string | null;
  errorMessage: string | null;
}

export const JOBS: TableDescription<JobRow> = {
  name: 'jobs',
  fixed: [
    'instance',
    'elementInstance',
    'element',
    'type',
    'headers',
    'kind',
    'listenerEventType',
    'createdMs',
  ],
  changing: [
    'updatedMs',
    'state',
    'phase',
    'endedMs',
    'retries',
    'worker',
    'deadlineMs',
    'retryMs',
    'errorCode',
    'errorMessage',
  ],
  isFinished: ({ endedMs }) => endedMs !== null,
};

export interface TimerRow {
  readonly key: number;
  readonly instance: number | null;
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly targetElementId: string;
  readonly dueMs: number;
  readonly repetitions: number;
}

export const TIMERS: TableDescription<TimerRow> = {
  name: 'timers',
  fixed: ['instance', 'elementInstance', 'definition', 'targetElementId', 'dueMs', 'repetitions'],
  changing: [],
};

export interface SignalSubscriptionRow {
  readonly key: number;
  /** Null for start events. */
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly targetElementId: string;
  readonly signalName: string;
}

export const SIGNAL_SUBSCRIPTIONS: TableDescription<SignalSubscriptionRow> = {
  name: 'signalSubscriptions',
  fixed: ['elementInstance', 'definition', 'targetElementId', 'signalName'],
  changing: [],
};

export interface ConditionalSubscriptionRow {
  readonly key: number;
  readonly elementInstance: number;
  readonly definition: number;
  readonly targetElementId: string;
  readonly condition: string;
  readonly variableEvents: string;
}

export const CONDITIONAL_SUBSCRIPTIONS: TableDescription<ConditionalSubscriptionRow> = {
  name: 'conditionalSubscriptions',
  fixed: ['elementInstance'],
  changing: ['definition', 'targetElementId', 'condition', 'variableEvents'],
};

export interface MessageSubscriptionRow {
  readonly key: number;
  /** As `elementInstance` null for start events. */
  readonly instance: number | null;
  readonly elementInstance: number | null;
  readonly definition: number;
  readonly elementId: string;
  readonly messageName: string;
  readonly correlationKey: string | null;
  /** Index in `SUBSCRIPTION_STATES`. */
  state: number;
  /** Whether a message would still correlate. */
  isOpen: number;
  /** Null if an older version has written the row. */
  readonly openedMs: number | null;
  updatedMs: number;
}

export const MESSAGE_SUBSCRIPTIONS: TableDescription<MessageSubscriptionRow> = {
  name: 'messageSubscriptions',
  fixed: [
    'instance',
    'elementInstance',
    'definition',
    'elementId',
    'messageName',
    'correlationKey',
    'openedMs',
  ],
  changing: ['state', 'isOpen', 'updatedMs'],
};

export interface MessageRow {
  readonly key: number;
  readonly messageName: string;
  readonly correlationKey: string;
  readonly messageId: string;
  readonly tenantId: string;
  readonly publishedMs: number;
  readonly expiryMs: number;
  readonly rejection: string | null;
  /** A JSON list of `MessageReceiver`; null for none. */
  receivers: string | null;
}

export const MESSAGES: TableDescription<MessageRow> = {
  name: 'messages',
  fixed: ['messageName', 'correlationKey', 'messageId', 'tenantId', 'publishedMs', 'expiryMs', 'rejection'],
  changing: ['receivers'],
  // The deletion of an instance changes the receivers in the file, so they must not be kept in memory.
  isFinished: ({ receivers }) => receivers !== null,
};

export interface UserTaskRow {
  readonly key: number;
  readonly instance: number;
  readonly elementInstance: number;
  readonly element: number;
  readonly createdMs: number;
  readonly form: number | null;
  readonly externalForm: string | null;
  readonly headers: string | null;
  readonly state: number;
  readonly endedMs: number | null;
  readonly assignee: string | null;
  readonly candidateGroups: string | null;
  readonly candidateUsers: string | null;
  readonly priority: number;
  /** As it was given, with its offset. */
  readonly dueDate: string | null;
  readonly dueMs: number | null;
  readonly followUpMs: number | null;
}

export const USER_TASKS: TableDescription<UserTaskRow> = {
  name: 'userTasks',
  fixed: ['instance', 'elementInstance', 'element', 'createdMs', 'form', 'externalForm', 'headers'],
  changing: [
    'state',
    'endedMs',
    'assignee',
    'candidateGroups',
    'candidateUsers',
    'priority',
    'dueDate',
    'dueMs',
    'followUpMs',
  ],
};

export interface AuditRow {
  /** Made of the partition and the position of its record. */
  readonly key: number;
  readonly timestampMs: number;
  readonly entityType: number;
  readonly operationType: number;
  /** Null until the command has one. */
  readonly result: number | null;
  /** Until then: the value type of the record that will give it; null for the next one. */
  readonly awaitedType: string | null;
  readonly actor: number | null;
  readonly tenantId: string | null;
  /** A text for the identity data that has an id instead of a key. */
  readonly entityKey: number | string | null;
  readonly instance: number | null;
  /** Null for an instance that is not known. */
  readonly definition: number | null;
  readonly elementInstance: number | null;
  readonly decision: number | null;
  readonly requirements: number | null;
  readonly form: number | null;
  readonly resource: number | null;
  readonly deployment: number | null;
  readonly batch: number | null;
  readonly batchType: string | null;
  /** The name of a variable or a resource, or why the command has failed. */
  readonly description: string | null;
  readonly userTask: number | null;
  /** Whom a user task is assigned to; the member of a group, a role or a tenant; the owner of an authorization. */
  readonly assignee: string | null;
  /** Null for a user task. */
  readonly assigneeType: string | null;
}

export const AUDIT_LOG: TableDescription<AuditRow> = {
  name: 'auditLog',
  fixed: [
    'timestampMs',
    'entityType',
    'operationType',
    'result',
    'awaitedType',
    'actor',
    'tenantId',
    'entityKey',
    'instance',
    'definition',
    'elementInstance',
    'decision',
    'requirements',
    'form',
    'resource',
    'deployment',
    'batch',
    'batchType',
    'description',
    'userTask',
    'assignee',
    'assigneeType',
  ],
  changing: [],
  isFinished: ({ result }) => result !== null,
};
