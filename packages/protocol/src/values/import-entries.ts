/**
 * What an import moves: the state of an installation as a list of entries (spec 37 §4 and §5). A bundle has them as JSON, and
 * the log in their binary form.
 *
 * The `value` of an entry is that of the last event of its entity, so that a reader of records or of a state dump copies it.
 * An entry has only what cannot be derived from the model and from other entries.
 */
import { VARIABLE_UPDATE_SEMANTICS } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer, VariantOf, Words } from '../schema/description.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_4, STORED_ONLY_SINCE_1_5 } from '../schema/since.js';
import { compensationSubscription } from './compensation-subscription.js';
import { conditionalSubscription } from './conditional-subscription.js';
import { decisionRequirements } from './decision-requirements.js';
import { decision } from './decision.js';
import { form } from './form.js';
import { globalListener } from './global-listener.js';
import { incident } from './incident.js';
import { job } from './job.js';
import { message } from './message.js';
import { formerProcess, keptDeclaration } from './process-instance-migration.js';
import { processInstance } from './process-instance.js';
import { processMessageSubscription } from './process-message-subscription.js';
import { process } from './process.js';
import { resource } from './resource.js';
import { signalSubscription } from './signal-subscription.js';
import { timer } from './timer.js';
import { ACTOR_SOURCES, taskCompletion } from './user-task-actor.js';
import { userTask, userTaskAttributes } from './user-task.js';
import { variable } from './variable.js';

/** For a counter that the source does not report. The engine computes every counter, and compares those that are reported. */
export const NOT_REPORTED = -1;

function entityFields(field: Words) {
  return {
    key: field.key(),
    /** Epoch milliseconds; 0 if the source does not know. */
    createdMs: field.long(0),
  };
}

const elementInstance = object((field) => ({
  ...entityFields(field),
  value: field.object(processInstance),
  state: field.enumeration(
    ['ELEMENT_ACTIVATING', 'ELEMENT_ACTIVATED', 'ELEMENT_COMPLETING', 'ELEMENT_TERMINATING'],
    'ELEMENT_ACTIVATED',
  ),
  /** The event sub-process that has interrupted this scope; empty if none has. */
  interruptingElementId: field.identifier(''),
  /** Of an inner multi-instance activity: its number, from 1. Of the body: the number of the newest one. */
  loopCounter: field.int(0),
  /** These two of a multi-instance body: its inner instances that have ended. */
  completedChildren: field.int(0),
  terminatedChildren: field.int(0),
  /** How many execution listeners of the present activation or completion have been given a job. */
  startedListeners: field.int(0),
  /** Of an ad-hoc sub-process. */
  completionConditionFulfilled: field.boolean(false),
  /** Of a process instance: its runtime instructions terminate it after one of these elements. */
  terminateAfterElementIds: field.identifiers(),
  /** Who has completed the user tasks of this scope. Only Grevy knows. */
  taskCompletions: field.listOf(taskCompletion),
  childCount: field.int(NOT_REPORTED),
  activeSequenceFlows: field.int(NOT_REPORTED),
  /** Of a process instance: a runtime instruction has begun to terminate it. */
  isInterruptedByInstruction: field.boolean(false),
  /** Of a process instance: how often its conditional events have been triggered. Only Grevy knows. */
  conditionalTriggers: field.long(0),
  /** Needed only where a modification has ended an interruption: the event sub-processes of the scope stay closed. */
  acceptsOnlyBoundaryEvents: field.boolean(false),
  /** Of a process instance: when it was suspended, in epoch milliseconds; 0 if it is not suspended. */
  suspendedMs: field.long(0),
  /** These two of a suspended one: who has suspended it, and the conditional subscriptions whose variables have changed since. */
  suspendedBy: field.identifier(''),
  changedConditionKeys: field.keys(),
  /** What earlier migrations have left behind. Only Grevy knows. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
  keptDeclarations: field.listOf(keptDeclaration, STORED_ONLY_SINCE_1_5),
}));

/** Tokens that wait on one incoming flow of a joining gateway. */
const waitingTokens = object((field) => ({
  scopeKey: field.key(),
  sequenceFlowId: field.identifier(),
  count: field.int(),
}));

const sourceVariable = object((field) => ({ name: field.identifier(), value: field.jsonText() }));

/** The input collection of a multi-instance body, if the source has stored it. */
const inputCollection = object((field) => ({
  scopeKey: field.key(),
  /** The JSON text of each item. */
  items: field.identifiers(),
  /** Only Grevy has these two: instead of items that do not fit into a record, the variables that they are made of (ADR 271). */
  isTooLarge: field.boolean(false),
  sourceVariables: field.listOf(sourceVariable),
}));

/**
 * An event that an element has received and not yet taken over, because an incident or a listener holds the element up: the
 * result of its job, its message, the variables of its called process, or an event that interrupts it.
 */
const eventTrigger = object((field) => ({
  key: field.key(),
  /** The element instance that holds the event. For the event that starts a process instance, that instance. */
  scopeKey: field.key(),
  targetElementId: field.identifier(),
  variables: field.document(EMPTY_DOCUMENT),
  /** The value of `caught error()`, which only Grevy stores. */
  caughtError: field.document(EMPTY_DOCUMENT, STORED_ONLY_SINCE_1_4),
}));

const NO_ATTRIBUTES = userTaskAttributes.create({});

const importedJob = object((field) => ({
  ...entityFields(field),
  value: field.object(job),
  /** A failed job with retries left becomes activatable at `value.recurringTime`. */
  state: field.enumeration(['ACTIVATABLE', 'ACTIVATED', 'FAILED', 'ERROR_THROWN'], 'ACTIVATABLE'),
  /** Of a job-based user task that has been assigned or updated since its headers were written. */
  hasTaskAttributes: field.boolean(false),
  taskAttributes: field.object(userTaskAttributes, NO_ATTRIBUTES),
}));

const NO_CHANGED_TASK = userTask.create({});

const importedUserTask = object((field) => ({
  ...entityFields(field),
  /** Without a change that waits for a listener. */
  value: field.object(userTask),
  state: field.enumeration(
    ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING', 'CANCELING'],
    'CREATED',
  ),
  /** These two unless the state is CREATED: the task as it would be after the change, and the listeners that have got a job. */
  changedValue: field.object(userTask, NO_CHANGED_TASK),
  startedListeners: field.int(0),
  /** The global listeners of the change, in the order in which they run. */
  globalListeners: field.listOf(globalListener),
  /** These two if the change sets variables on the task. */
  variableDocumentKey: field.key(NO_KEY),
  updateSemantics: field.enumeration(VARIABLE_UPDATE_SEMANTICS, 'PROPAGATE'),
  /** These two say who has asked for the change. Only Grevy knows. */
  actor: field.identifier(''),
  actorSource: field.enumeration(ACTOR_SOURCES, 'NONE'),
}));

/** What a call hierarchy consists of. The order is stored: append only. */
export const INSTANCE_ENTRIES = {
  ELEMENT_INSTANCE: elementInstance,
  WAITING_TOKENS: waitingTokens,
  INPUT_COLLECTION: inputCollection,
  VARIABLE: object((field) => ({ ...entityFields(field), value: field.object(variable) })),
  JOB: importedJob,
  USER_TASK: importedUserTask,
  INCIDENT: object((field) => ({ ...entityFields(field), value: field.object(incident) })),
  TIMER: object((field) => ({ ...entityFields(field), value: field.object(timer) })),
  /** The side of the process instance. The side of the message follows from it and from the target's routing. */
  MESSAGE_SUBSCRIPTION: object((field) => ({
    ...entityFields(field),
    value: field.object(processMessageSubscription),
    /** The key that the side of the message had, if the source knows it. Nothing refers to it, so the target issues a new one. */
    messageSideKey: field.key(NO_KEY),
  })),
  SIGNAL_SUBSCRIPTION: object((field) => ({
    ...entityFields(field),
    value: field.object(signalSubscription),
  })),
  CONDITIONAL_SUBSCRIPTION: object((field) => ({
    ...entityFields(field),
    value: field.object(conditionalSubscription),
  })),
  COMPENSATION_SUBSCRIPTION: object((field) => ({
    ...entityFields(field),
    value: field.object(compensationSubscription),
  })),
  EVENT_TRIGGER: eventTrigger,
};
export type InstanceEntry = VariantOf<typeof INSTANCE_ENTRIES>;

/** What has been deployed. The order is stored: append only. */
export const RESOURCE_ENTRIES = {
  PROCESS: object((field) => ({
    createdMs: field.long(0),
    value: field.object(process),
    /** The timers of its start events that have not fired for the last time. */
    startTimers: field.listOf(INSTANCE_ENTRIES.TIMER),
    /**
     * Whether `semanticsLevel` and `runsUserTasksAsJobs` of the value are those of a Grevy. If not, the model behaves as a fresh
     * deployment of the same file.
     */
    keepsSemantics: field.boolean(false),
  })),
  DECISION_REQUIREMENTS: object((field) => ({
    createdMs: field.long(0),
    value: field.object(decisionRequirements),
    decisions: field.listOf(decision),
  })),
  FORM: object((field) => ({ createdMs: field.long(0), value: field.object(form) })),
  RESOURCE: object((field) => ({ createdMs: field.long(0), value: field.object(resource) })),
  /** The highest version that an id ever had, where that version has been deleted. */
  DELETED_VERSION: object((field) => ({
    resourceType: field.enumeration(['PROCESS', 'FORM', 'RESOURCE']),
    id: field.identifier(),
    tenantId: field.identifier(),
    version: field.int(),
  })),
};
export type ResourceEntry = VariantOf<typeof RESOURCE_ENTRIES>;

/** What belongs to the partition of a correlation key. The order is stored: append only. */
export const MESSAGE_ENTRIES = {
  BUFFERED_MESSAGE: object((field) => ({
    ...entityFields(field),
    value: field.object(message),
    /** The processes that have received the message. */
    correlatedProcessIds: field.identifiers(),
  })),
  /** While the instance that a message has started runs, no other message with this correlation key starts the process. */
  START_LOCK: object((field) => ({
    processInstanceKey: field.key(),
    bpmnProcessId: field.identifier(),
    correlationKey: field.identifier(),
  })),
};
export type MessageEntry = VariantOf<typeof MESSAGE_ENTRIES>;

export type ImportedElementInstance = Infer<typeof elementInstance>;

export type ImportEntry = InstanceEntry | ResourceEntry | MessageEntry;

/** The content of the entries of one type. */
export type EntryOf<T extends ImportEntry['type']> = Extract<ImportEntry, { readonly type: T }>['value'];

/** The target's routing of this key decides the partition of the entry. */
export function correlationKeyOfEntry({ type, value }: MessageEntry): string {
  return type === 'START_LOCK' ? value.correlationKey : value.value.correlationKey;
}
