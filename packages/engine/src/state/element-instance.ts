/** A living element instance; the process instance itself is one (spec 10 §2, spec 11 §11.1). */
import { formerProcess, keptDeclaration, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_5, type Infer } from '@grevy/protocol/schema';
import { eventScope } from './event-scope.js';

/** COMPLETED and TERMINATED are no states: those events remove the instance. */
const ELEMENT_STATES = [
  'ELEMENT_ACTIVATING',
  'ELEMENT_ACTIVATED',
  'ELEMENT_COMPLETING',
  'ELEMENT_TERMINATING',
] as const;
export type ElementState = (typeof ELEMENT_STATES)[number];

/** Tokens that wait on one incoming flow of a joining gateway of the scope. */
const takenSequenceFlow = object((field) => ({
  gatewayId: field.identifier(),
  sequenceFlowId: field.identifier(),
  count: field.int(),
}));
export type TakenSequenceFlow = Infer<typeof takenSequenceFlow>;

export const elementInstance = object((field) => ({
  key: field.key(),
  state: field.enumeration(ELEMENT_STATES),
  value: field.object(VALUE_TYPES.PROCESS_INSTANCE.value),
  /** Direct children that live. */
  childCount: field.int(0),
  /** Sequence flows of the scope that were taken and have not yet reached their target. */
  activeSequenceFlows: field.int(0),
  takenSequenceFlows: field.listOf(takenSequenceFlow),
  /** The event sub-process or terminate end event that interrupted the scope; empty when none did. */
  interruptingElementId: field.identifier(''),
  jobKey: field.key(NO_KEY),
  /** The process instance that a call activity has started. */
  calledChildInstanceKey: field.key(NO_KEY),
  /** Of an inner multi-instance activity: its number, from 1. Of the body: the number of the newest one. */
  loopCounter: field.int(0),
  /** Of a multi-instance body: how many inner instances it activates if nothing ends it before. */
  loopCardinality: field.int(0),
  activatedChildren: field.int(0),
  completedChildren: field.int(0),
  terminatedChildren: field.int(0),
  eventScope: field.object(eventScope),
  /** Of a process instance: elements that have been given variables and are not yet activated, if they ever are. */
  awaitedScopes: field.keys(),
  /** Epoch milliseconds; 0 for what began before they were kept. */
  startedMs: field.long(0),
  /** In a process with an inclusive join: the targets of the tokens that are on their way (token-positions.ts). */
  approachedElementIds: field.identifiers(),
  /** How many execution listeners of its present activation, completion or termination have been given a job. */
  startedListeners: field.int(0),
  /** Of an ad-hoc sub-process: it completes as soon as it has no child left. */
  completionConditionFulfilled: field.boolean(false),
  /** Of a process instance: how often its conditional events have been triggered. */
  conditionalTriggers: field.long(0),
  /** Of a process instance that was migrated to another process id. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
  /** What the instance was activated with, where a migration has given it an element that declares something else. */
  keptDeclarations: field.listOf(keptDeclaration, STORED_ONLY_SINCE_1_5),
}));
export type ElementInstance = Infer<typeof elementInstance>;

/** A copy to change and to put in its place: what a table holds is never changed itself. */
export type ChangedInstance = { -readonly [Field in keyof ElementInstance]: ElementInstance[Field] };

/** Field by field: every event copies an instance or two, and a spread with changes takes several times longer. */
export function copyOf(instance: ElementInstance): ChangedInstance {
  return {
    key: instance.key,
    state: instance.state,
    value: instance.value,
    childCount: instance.childCount,
    activeSequenceFlows: instance.activeSequenceFlows,
    takenSequenceFlows: instance.takenSequenceFlows,
    interruptingElementId: instance.interruptingElementId,
    jobKey: instance.jobKey,
    calledChildInstanceKey: instance.calledChildInstanceKey,
    loopCounter: instance.loopCounter,
    loopCardinality: instance.loopCardinality,
    activatedChildren: instance.activatedChildren,
    completedChildren: instance.completedChildren,
    terminatedChildren: instance.terminatedChildren,
    eventScope: instance.eventScope,
    awaitedScopes: instance.awaitedScopes,
    startedMs: instance.startedMs,
    approachedElementIds: instance.approachedElementIds,
    startedListeners: instance.startedListeners,
    completionConditionFulfilled: instance.completionConditionFulfilled,
    conditionalTriggers: instance.conditionalTriggers,
    formerProcesses: instance.formerProcesses,
    keptDeclarations: instance.keptDeclarations,
  };
}

export function isActive(instance: ElementInstance): boolean {
  return instance.state === 'ELEMENT_ACTIVATED';
}

export function isTerminating(instance: ElementInstance): boolean {
  return instance.state === 'ELEMENT_TERMINATING';
}

/** Whether TERMINATE_ELEMENT is legal: everything that is not already terminating. */
export function canTerminate(instance: ElementInstance): boolean {
  return instance.state !== 'ELEMENT_TERMINATING';
}
