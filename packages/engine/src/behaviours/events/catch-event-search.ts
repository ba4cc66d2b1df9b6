/**
 * Finds the catch event for a thrown error or escalation. The search goes outwards through the scopes, and continues at the call
 * activity that started the process (spec 11 §11.11, §11.12).
 *
 * Within a scope, events are tried in descending order of their codes, so a catch-all (the empty code) comes last. For equal
 * codes, an event sub-process precedes a boundary event (spec 11 §11.3.1).
 */
import {
  isInterruptingHandler,
  whyErrorIsNotCaught,
  type BoundaryEvent,
  type ExecutableProcess,
  type FlowNode,
  type StartEvent,
} from '@grevy/bpmn';
import type { Key } from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';
import { isActive, type ElementInstance } from '../../state/element-instance.js';
import { acceptsTrigger } from '../../state/stored-triggers.js';

/** An event that can catch an error or escalation code: a boundary event, or the start event of an event sub-process. */
export type CodedCatchEvent = BoundaryEvent | StartEvent;

export interface Caught {
  readonly event: CodedCatchEvent;
  /** The instance that the event belongs to: the activity it is attached to, or the enclosing scope. */
  readonly instance: ElementInstance;
}

export interface UncaughtError {
  /** Every code that was checked, inner scopes first. */
  readonly availableCodes: readonly string[];
  /** Explains why a catch event with the matching error code could not catch the error. Undefined if there is no such event. */
  readonly reason: string | undefined;
}

export function isCaught(found: Caught | UncaughtError): found is Caught {
  return 'event' in found;
}

/** Finds the catch event for an error. Inactive and interrupted scopes catch no errors. */
export function findErrorCatchEvent(
  state: EngineState,
  errorCode: string,
  startKey: Key,
): Caught | UncaughtError {
  const availableCodes: string[] = [];
  let reason: string | undefined;
  for (const instance of scopesOutwards(state, startKey)) {
    if (!isOpen(instance)) {
      const { processDefinitionKey } = instance.value;
      const cause = state.processModel(processDefinitionKey).elementsById.get(instance.interruptingElementId);
      if (cause !== undefined && isInterruptingHandler(cause))
        reason ??= whyErrorIsNotCaught(cause, errorCode);
      continue;
    }
    for (const { event, code } of codedCatchEventsOf(state.modelElement(instance.value), 'ERROR')) {
      if (isDisabled(event, instance)) continue;
      if (code === '' || code === errorCode) return { event, instance };
      availableCodes.push(code);
    }
  }
  return { availableCodes, reason };
}

/**
 * Finds the catch event for an escalation. Unlike an error, an escalation can also be caught in a scope that is already
 * interrupted. If it is thrown inside an interrupting event sub-process, the catch events of that sub-process's scope that can no
 * longer be triggered are skipped. Otherwise the throw event would never end.
 */
export function findEscalationCatchEvent(
  state: EngineState,
  escalationCode: string,
  startKey: Key,
): Caught | undefined {
  let leavesHandler = false;
  for (const instance of scopesOutwards(state, startKey)) {
    const element = state.modelElement(instance.value);
    for (const { event, code } of codedCatchEventsOf(element, 'ESCALATION')) {
      if (isDisabled(event, instance)) continue;
      if (leavesHandler && !acceptsTrigger(state, instance, event.id)) continue;
      if (code === '' || code === escalationCode) return { event, instance };
    }
    leavesHandler = element.elementType === 'EVENT_SUB_PROCESS' && element.startEvent.interrupting;
  }
  return undefined;
}

/**
 * Yields the instance and its flow scopes, up to and including the first inactive or interrupted scope. It then repeats this from
 * the call activity that started the process, if that call activity is active.
 */
function* scopesOutwards(state: EngineState, startKey: Key): Generator<ElementInstance, void, undefined> {
  let instance = state.elementInstances.get(startKey);
  while (instance !== undefined) {
    // The call activity's key is read from the process instance, because an element that a modification has activated does not
    // store it.
    const callActivityKey = state.instanceOf(instance.value.processInstanceKey).value
      .parentElementInstanceKey;
    let scope: ElementInstance | undefined = instance;
    while (scope !== undefined) {
      yield scope;
      scope = isOpen(scope) ? state.elementInstances.get(scope.value.flowScopeKey) : undefined;
    }
    const callActivity = state.elementInstances.get(callActivityKey);
    instance = callActivity !== undefined && isActive(callActivity) ? callActivity : undefined;
  }
}

function isOpen(scope: ElementInstance): boolean {
  return isActive(scope) && scope.interruptingElementId === '';
}

/**
 * Whether this is the start event of an event sub-process that can no longer be triggered. That happens if its scope was
 * interrupted, and a modification has then made the scope active again. The search skips such an event, because choosing it would
 * leave the throwing element stuck.
 */
function isDisabled(event: CodedCatchEvent, scope: ElementInstance): boolean {
  const { accepting, interrupted } = scope.eventScope;
  return event.elementType === 'START_EVENT' && isOpen(scope) && accepting && interrupted;
}

function codedCatchEventsOf(
  element: ExecutableProcess | FlowNode,
  kind: 'ERROR' | 'ESCALATION',
): readonly { readonly event: CodedCatchEvent; readonly code: string }[] {
  const boundaryEvents = 'boundaryEvents' in element ? element.boundaryEvents : [];
  const eventSubProcesses = 'eventSubProcesses' in element ? element.eventSubProcesses : [];
  const starts = eventSubProcesses.map((eventSubProcess) => eventSubProcess.startEvent);
  return [...starts, ...boundaryEvents]
    .flatMap((event) => {
      const code = event.event.type === kind ? codeOf(event) : undefined;
      return code === undefined ? [] : [{ event, code }];
    })
    .sort((a, b) => (a.code < b.code ? 1 : a.code > b.code ? -1 : 0));
}

function codeOf({ event }: CodedCatchEvent): string | undefined {
  switch (event.type) {
    case 'ERROR':
      return event.errorCode;
    case 'ESCALATION':
      return event.escalationCode;
    default:
      return undefined;
  }
}

/**
 * Formats the incident message for an uncaught BPMN error (spec 13 §3.3). Programs may match on Zeebe's wording, so that is kept
 * unchanged, and Grevy's additional reason is appended to it.
 */
export function uncaughtErrorMessage(
  errorCode: string,
  errorMessage: string,
  { availableCodes, reason }: UncaughtError,
): string {
  const withMessage = errorMessage === '' ? '' : ` with message '${errorMessage}'`;
  const available =
    availableCodes.length === 0
      ? ' No error events are available in the scope.'
      : ` Available error events are [${availableCodes.join(', ')}]`;
  const text = `Expected to throw an error event with the code '${errorCode}'${withMessage}, but it was not caught.${available}`;
  return reason === undefined ? text : `${text}${availableCodes.length === 0 ? '' : '.'} ${reason}`;
}
