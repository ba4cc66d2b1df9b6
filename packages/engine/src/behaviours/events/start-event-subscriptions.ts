/**
 * Opens and closes the message, signal and conditional subscriptions of a definition's start events (spec 12 §12.7.1, §12.13.3,
 * spec 30 §3.3). The expression for a message or signal name may read only cluster variables, which is checked at deployment.
 */
import type { Expression } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, NO_KEY, type Key, type ValueOf } from '@grevy/protocol';
import { InvariantError, isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import {
  closeConditionalSubscriptions,
  conditionalStartSubscriptionOf,
} from './conditional-subscriptions.js';
import { evaluateString } from '../variables/expressions.js';
import { awaitsDefinitions } from '../partitions/partitions.js';

export function openStartEventSubscriptions(processing: Processing, definition: ValueOf<'PROCESS'>): void {
  // A newly added partition may still lack later process versions and cluster variables, so it opens no subscriptions itself. It
  // gets them from partition 1 (ADR 165).
  if (awaitsDefinitions(processing)) return;
  const { processDefinitionKey, bpmnProcessId, tenantId } = definition;
  for (const startEvent of processing.state.processModel(processDefinitionKey).startEvents) {
    const { id, event } = startEvent;
    if (event.type === 'MESSAGE') {
      processing.newEvent('MESSAGE_START_EVENT_SUBSCRIPTION', 'CREATED', {
        processDefinitionKey,
        bpmnProcessId,
        startEventId: id,
        messageName: constantName(processing, event.message.name, processDefinitionKey),
        processInstanceKey: NO_KEY,
        messageKey: NO_KEY,
        correlationKey: '',
        variables: EMPTY_DOCUMENT,
        tenantId,
        businessId: '',
        traceparent: '',
      });
    } else if (event.type === 'SIGNAL') {
      processing.newEvent('SIGNAL_SUBSCRIPTION', 'CREATED', {
        processDefinitionKey,
        bpmnProcessId,
        signalName: constantName(processing, event.name, processDefinitionKey),
        catchEventId: id,
        catchEventInstanceKey: NO_KEY,
        tenantId,
      });
    } else if (event.type === 'CONDITIONAL') {
      const value = conditionalStartSubscriptionOf(definition, { event: startEvent, definition: event });
      processing.newEvent('CONDITIONAL_SUBSCRIPTION', 'CREATED', value);
    }
  }
}

/** Closes the subscriptions of these versions, the newest first: messages, signals, then conditions. */
export function closeStartEventSubscriptions(
  processing: Processing,
  processDefinitionKeys: readonly Key[],
): void {
  const { messageStartEventSubscriptions, signalSubscriptions } = processing.state;
  for (const definitionKey of processDefinitionKeys.toReversed()) {
    for (const { key, value } of messageStartEventSubscriptions.ofDefinition(definitionKey)) {
      processing.event('MESSAGE_START_EVENT_SUBSCRIPTION', 'DELETED', key, value);
    }
  }
  for (const definitionKey of processDefinitionKeys.toReversed()) {
    for (const { key, value } of signalSubscriptions.ofSubscriber(definitionKey)) {
      processing.event('SIGNAL_SUBSCRIPTION', 'DELETED', key, value);
    }
  }
  for (const key of processDefinitionKeys.toReversed())
    closeConditionalSubscriptions(processing, key, () => true);
}

/**
 * Evaluates the message or signal name of a start event. This can fail when an older version becomes the latest again, if a
 * cluster variable that the name reads has been deleted.
 */
function constantName(processing: Processing, expression: Expression, processDefinitionKey: Key): string {
  const name = evaluateString(processing, expression, processDefinitionKey);
  if (!isFailure(name)) return name;
  throw new InvariantError(
    `Expected the name '${expression.text}' of a start event to be a string: ${name.message}`,
  );
}
