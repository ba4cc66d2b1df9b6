/**
 * Triggers events on their event scopes (spec 11 §11.2, §11.4).
 *
 * The event scope stores a trigger from PROCESS_EVENT TRIGGERING until an element consumes it.
 */
import type { BoundaryEvent, CatchEvent, IntermediateCatchEvent, StartEvent } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type JsonDocument, type Key } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { requestCompletion, valueFor, writeActivated } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { isActive, isTerminating, type ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { isBoundaryTarget, isInterruptingTarget } from '../../state/event-scope-rules.js';
import type { EventTrigger } from '../../state/event-scope.js';
import { acceptsTrigger } from '../../state/stored-triggers.js';
import { triggerEventSubProcess } from './event-sub-processes.js';
import { catchEventsOf } from './event-subscriptions.js';
import { startNextListener } from '../jobs/execution-listeners.js';
import { fireInclusiveJoins } from '../tokens/inclusive-join.js';
import { mergeLocal } from '../variables/variables.js';

/** Stores the result of a job, script or decision as a trigger of the element, where the element's completion reads it. */
export function storeResult(context: ElementContext, variables: JsonDocument): void {
  writeTriggering(context, context.element.id, variables);
}

/** Writes PROCESS_EVENT TRIGGERING. The applier stores the trigger if the event scope still accepts it. */
function writeTriggering(
  scope: ElementContext,
  targetElementId: string,
  variables: JsonDocument,
  caughtError = EMPTY_DOCUMENT,
): Key {
  const { processing, key, value } = scope;
  return processing.newEvent('PROCESS_EVENT', 'TRIGGERING', {
    scopeKey: key,
    targetElementId,
    variables,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    tenantId: value.tenantId,
    caughtError,
  });
}

/**
 * Whether the event `targetId` can still be triggered on this element instance (CAN_TRIGGER_ELEMENT of spec 11 §11.2). The
 * instance must be waiting for the event, and the event must not outlive a flow scope that is already terminating.
 */
export function canTriggerElement(
  processing: Processing,
  instance: ElementInstance,
  targetId: string,
): boolean {
  if (!waitsForEvent(processing.state, instance, targetId)) return false;
  const flowScope = processing.state.elementInstances.get(instance.value.flowScopeKey);
  return flowScope === undefined || !wouldOutliveScope(processing, instance, targetId, flowScope);
}

/** Whether the instance accepts a trigger for the event. Unlike `canTriggerElement`, this reads only the state, not the batch. */
export function waitsForEvent(state: EngineState, instance: ElementInstance, targetId: string): boolean {
  if (!isActive(instance) || !acceptsTrigger(state, instance, targetId)) return false;
  const interruptedBy = state.elementInstances.get(instance.value.flowScopeKey)?.interruptingElementId ?? '';
  // In an interrupted flow scope, only the interrupting event sub-process continues, so only it can still be triggered.
  return interruptedBy === '' || interruptedBy === instance.value.elementId;
}

/**
 * Whether the event is a non-interrupting boundary event whose flow scope is already terminating its children. The scope lists
 * those children only once, so it would miss an event that is activated later, and would never end. Unlike Zeebe, Grevy therefore
 * does not activate the event.
 */
function wouldOutliveScope(
  processing: Processing,
  { value }: ElementInstance,
  targetId: string,
  flowScope: ElementInstance,
): boolean {
  if (!isTerminating(flowScope) || isYetToListChildren(processing, flowScope)) return false;
  const element = processing.state.modelElement(value);
  return isBoundaryTarget(element, targetId) && !isInterruptingTarget(element, targetId);
}

/** Whether the command that terminates the scope's children is still queued behind the current command. */
function isYetToListChildren({ batch, command }: Processing, { key }: ElementInstance): boolean {
  return batch.records.some(
    ({ recordType, valueType, intent, position, value }) =>
      recordType === 'COMMAND' &&
      valueType === 'PROCESS_INSTANCE_BATCH' &&
      intent === 'TERMINATE' &&
      position > command.position &&
      value.batchElementInstanceKey === key,
  );
}

/** Returns the scope's catch event with the given id. */
export function catchEventById(scope: ElementContext, eventId: string): CatchEvent {
  const event = catchEventsOf(scope.element).find(({ id }) => id === eventId);
  invariant(event !== undefined, `Expected '${scope.element.id}' to wait for the event '${eventId}'`);
  return event;
}

/**
 * Triggers a catch event on the element instance that has subscribed to it. The caller must already have checked
 * `canTriggerElement`, and have written the records of the timer, message or other cause.
 */
export function triggerCatchEvent(
  scope: ElementContext,
  event: CatchEvent,
  variables: JsonDocument,
  caughtError = EMPTY_DOCUMENT,
): void {
  const triggerKey = writeTriggering(scope, event.id, variables, caughtError);
  continueTriggered(scope, event, { key: triggerKey, targetElementId: event.id, variables, caughtError });
}

/** Continues after PROCESS_EVENT TRIGGERING, according to the kind of catch event (spec 11 §11.4). */
function continueTriggered(
  scope: ElementContext,
  event: CatchEvent,
  trigger: Omit<EventTrigger, 'processInstanceKey'>,
): void {
  const { processing, key, value } = scope;
  if (event.elementType === 'START_EVENT') {
    if (event.interrupting) dropEarlierTriggers(scope, event);
    triggerEventSubProcess(scope, event);
  } else if (event.elementType !== 'BOUNDARY_EVENT') {
    requestCompletion(scope);
  } else if (event.interrupting) {
    processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', key, value);
  } else {
    activateTriggeredEvent(scope, event, trigger);
  }
}

/**
 * Drops all pending triggers of an event sub-process's start event except the newest. Several can be pending if a migration has
 * made a non-interrupting event interrupting. The earlier triggers belong to sub-process instances that the interruption
 * terminates anyway.
 */
function dropEarlierTriggers(scope: ElementContext, { id }: StartEvent): void {
  const { triggers } = scope.processing.state.instanceOf(scope.key).eventScope;
  for (const trigger of triggers.filter(({ targetElementId }) => targetElementId === id).slice(0, -1))
    writeTriggered(scope, trigger);
}

/**
 * Activates a triggered boundary event, or the catch event behind an event-based gateway, without a command. The event becomes a
 * sibling of `scope` in the same flow scope.
 */
export function activateTriggeredEvent(
  scope: ElementContext,
  event: BoundaryEvent | IntermediateCatchEvent,
  trigger: Omit<EventTrigger, 'processInstanceKey'>,
): void {
  writeTriggered(scope, trigger);
  activateEvent(scope, event, scope.value.flowScopeKey, trigger);
  // An inclusive join may have been waiting for this token, which has now taken another path. An event with listeners holds the
  // token for a while, so the joins are checked now instead of when the event completes.
  const { start, end } = event.listeners;
  if (start.length + end.length > 0) fireInclusiveJoins(scope.processing, scope.value.flowScopeKey);
}

/** Activates a triggered event in a flow scope. The event keeps the trigger's variables and error until it completes. */
export function activateEvent(
  context: ElementContext,
  event: BoundaryEvent | IntermediateCatchEvent | StartEvent,
  flowScopeKey: Key,
  { variables, caughtError }: Pick<EventTrigger, 'variables' | 'caughtError'>,
): void {
  const { processing } = context;
  const value = valueFor(context.value, event, flowScopeKey);
  const key = processing.newEvent('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING', value);
  const activated: ElementContext = { ...context, element: event, key, value };
  if (event.listeners.start.length > 0) {
    mergeLocal(processing, key, value, variables);
    writeTriggering(activated, event.id, variables, caughtError);
    startNextListener(activated, 'start');
    return;
  }
  writeActivated(activated);
  mergeLocal(processing, key, value, variables);
  if (caughtError !== EMPTY_DOCUMENT) writeTriggering(activated, event.id, EMPTY_DOCUMENT, caughtError);
  requestCompletion(activated);
}

/** Writes PROCESS_EVENT TRIGGERED, which removes the trigger from the scope, whether an element consumes it or not. */
export function writeTriggered(
  scope: ElementContext,
  trigger: Pick<EventTrigger, 'key' | 'targetElementId'>,
): void {
  const { processing, key, value } = scope;
  processing.event('PROCESS_EVENT', 'TRIGGERED', trigger.key, {
    scopeKey: key,
    targetElementId: trigger.targetElementId,
    variables: EMPTY_DOCUMENT,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    tenantId: value.tenantId,
    caughtError: EMPTY_DOCUMENT,
  });
}
