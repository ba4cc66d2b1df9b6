/**
 * PROCESS_INSTANCE_RESTART (spec 30 §7.6, ADR 320): a new process instance takes the place of an ended one, its source. The value
 * type is Grevy's own, and has only events. The command is a PROCESS_INSTANCE_CREATION with `restartInstruction`.
 */
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_7 } from '../schema/since.js';
import { taskCompletion } from './user-task-actor.js';

/** The order is stored: append only. */
export const RESTART_POINTS = ['BEGINNING', 'CANCELLATION'] as const;

/** Where an element stood in its life cycle. The order is stored: append only. */
export const RESTORED_PHASES = [
  'BEFORE_INPUTS',
  'START_LISTENERS',
  /** The element waits for its job, task or event, which is created again. */
  'WAITING',
  /** The element is a scope with active elements or waiting tokens. */
  'RUNNING_CHILDREN',
  'BEFORE_OUTPUTS',
  'END_LISTENERS',
] as const;

/** A subscription keeps the name and the key that were evaluated when it was opened. */
const restoredSubscription = object((field) => ({
  elementId: field.identifier(),
  messageName: field.string(''),
  correlationKey: field.string(''),
}));

export const restoredElement = object((field) => ({
  elementId: field.identifier(),
  /** The place of its flow scope in the list of restored elements; -1 for the process. */
  scopeIndex: field.int(-1),
  phase: field.enumeration(RESTORED_PHASES),
  /** How many of the start or end listeners of its phase do not run again. */
  completedListeners: field.int(0),
  variables: field.document(EMPTY_DOCUMENT),
  /** Only for the process: those of its first variables that the source no longer had. */
  removedVariables: field.identifiers(),
  /** One entry for each token that waits at a join in this scope. */
  sequenceFlowIds: field.identifiers(),
  /** The event sub-process that has interrupted this scope. */
  interruptingElementId: field.identifier(''),
  /** The events that the element no longer waits for. */
  endedEventIds: field.identifiers(),
  subscriptions: field.listOf(restoredSubscription),
  /** The source has reacted to the present values, so only the next change triggers a conditional event. */
  hasEvaluatedConditions: field.boolean(false),
  /** The assignee of a native user task. If it is empty, the model decides. */
  assignee: field.identifier(''),
  completions: field.listOf(taskCompletion),
}));
export type RestoredElement = Infer<typeof restoredElement>;

/** An activity that the source has completed and can still compensate, or a completed scope around such an activity. */
const completedActivity = object((field) => ({
  elementId: field.identifier(),
  /** The place of its flow scope in a list of the restored elements that is followed by the completed activities. */
  scopeIndex: field.int(0),
}));
export type CompletedActivity = Infer<typeof completedActivity>;

/** A completed activity with the keys that the restart has given it. */
const restoredActivity = object((field) => ({
  key: field.key(),
  scopeKey: field.key(),
  elementId: field.identifier(),
}));
export type RestoredActivity = Infer<typeof restoredActivity>;

/** How far a restored element had come in the source. The new instance has no jobs that would show this. */
const restoredProgress = object((field) => ({
  key: field.key(),
  phase: field.enumeration(RESTORED_PHASES),
  completedListeners: field.int(0),
}));

/** Why another instance stands in the way of a restart. The order is stored: append only. */
const RESTART_CONFLICTS = ['NONE', 'BUSINESS_ID_TAKEN', 'ALREADY_RESTARTED'] as const;

export const restartInstruction = object((field) => ({
  sourceKey: field.key(NO_KEY),
  startedBy: field.identifier(''),
  /** The process comes first, and every scope before its content. Empty for a start from the beginning. */
  elements: field.listOf(restoredElement),
  /** The start event of a restart from the beginning, if that is not the none start event. */
  startEventId: field.identifier(''),
  startEventVariables: field.document(EMPTY_DOCUMENT),
  /** The next two are passed on to RESTARTED. */
  hasFirstVariables: field.boolean(false),
  repeatedValues: field.string('[]'),
  /** In the order of their completion. */
  completedActivities: field.listOf(completedActivity, STORED_ONLY_SINCE_1_7),
  /** The history shows these sentences at the start of the new instance. */
  notice: field.string('', STORED_ONLY_SINCE_1_7),
  /** The sender asks for a response with `conflict` and the other instance's key, instead of the text of the rejection. */
  reportsConflict: field.boolean(false, STORED_ONLY_SINCE_1_7),
  conflict: field.enumeration(RESTART_CONFLICTS, 'NONE', STORED_ONLY_SINCE_1_7),
}));
export type RestartInstruction = Infer<typeof restartInstruction>;

export const NO_RESTART: RestartInstruction = restartInstruction.create({});

export const processInstanceRestart = object((field) => ({
  processInstanceKey: field.key(NO_KEY),
  sourceKey: field.key(NO_KEY),
  from: field.enumeration(RESTART_POINTS, 'BEGINNING'),
  /** Whether the instance was created with the variables that its source had at its none start event. */
  hasFirstVariables: field.boolean(false),
  /** Only the history reads this: the values of the source that the copies repeat, by which masks recognize those copies. */
  repeatedValues: field.string('[]'),
  /** The next three are those of ELEMENT_RESTORED. */
  completedListeners: field.int(0),
  interruptingElementId: field.identifier(''),
  completions: field.listOf(taskCompletion),
  /** Only the history reads these three. A restart of the new instance needs the two lists. */
  restoredProgress: field.listOf(restoredProgress, STORED_ONLY_SINCE_1_7),
  restoredActivities: field.listOf(restoredActivity, STORED_ONLY_SINCE_1_7),
  notice: field.string('', STORED_ONLY_SINCE_1_7),
}));

export const processInstanceRestartIntents = {
  /** Follows the records of all copied variables. */
  RESTARTED: event(0),
  /** The key is that of an element instance. The event gives it the state that no other event has. */
  ELEMENT_RESTORED: event(1),
  /** A dry run has succeeded. */
  CHECKED: event(2),
} as const;
