/** Starts a process instance at a message, timer or signal start event (spec 12 §12.7.3). */
import type { StartEvent } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, VALUE_TYPES, type JsonDocument, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { valueForProcess } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import type { EventTrigger } from '../../state/event-scope.js';
import { senderOf } from '../user-tasks/actors.js';
import { activateEvent } from '../events/event-triggers.js';

type StartOptions = Partial<Pick<ValueOf<'PROCESS_INSTANCE'>, 'businessId' | 'startedBy'>>;

/**
 * Starts a process instance with a reserved key at a start event. It stores the event's trigger under the process definition's
 * key, where the follow-up command that activates the instance finds it.
 */
export function startProcess(
  processing: Processing,
  processDefinitionKey: Key,
  processInstanceKey: Key,
  startEventId: string,
  variables: JsonDocument,
  { businessId = '', startedBy = senderOf(processing).username }: StartOptions = {},
): void {
  const definition = processing.state.processDefinitions.getOrThrow(processDefinitionKey).value;
  processing.newEvent('PROCESS_EVENT', 'TRIGGERING', {
    scopeKey: processDefinitionKey,
    targetElementId: startEventId,
    variables,
    processDefinitionKey,
    processInstanceKey,
    tenantId: definition.tenantId,
    caughtError: EMPTY_DOCUMENT,
  });
  const value = VALUE_TYPES.PROCESS_INSTANCE.value.with(valueForProcess(definition, processInstanceKey), {
    businessId,
    startedBy,
  });
  processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', processInstanceKey, value);
}

/**
 * Returns the start event that started this instance, with its trigger. Returns undefined for a start at the none start event.
 */
export function triggeredStartEvent(
  context: ElementContext,
  startEvents: readonly StartEvent[],
): { readonly event: StartEvent; readonly trigger: EventTrigger } | undefined {
  const trigger = context.processing.state.processStartTriggers.of(context.key);
  if (trigger === undefined) return undefined;
  const event = startEvents.find(({ id }) => id === trigger.targetElementId);
  return event === undefined ? undefined : { event, trigger };
}

/** Consumes the start trigger of a new process instance, and activates the triggered start event. */
export function activateTriggeredStartEvent(
  context: ElementContext,
  event: StartEvent,
  trigger: EventTrigger,
): void {
  takeStartTrigger(context, trigger);
  activateEvent(context, event, context.key, trigger);
}

export function takeStartTrigger({ processing, key, value }: ElementContext, trigger: EventTrigger): void {
  const triggered: ValueOf<'PROCESS_EVENT'> = {
    scopeKey: value.processDefinitionKey,
    targetElementId: trigger.targetElementId,
    variables: EMPTY_DOCUMENT,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: key,
    tenantId: value.tenantId,
    caughtError: EMPTY_DOCUMENT,
  };
  processing.event('PROCESS_EVENT', 'TRIGGERED', trigger.key, triggered);
}
