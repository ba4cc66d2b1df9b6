/** Projects the events of the message subscriptions of elements and of start events. */
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { SUBSCRIPTION_STATES } from './row.js';

const CREATED = SUBSCRIPTION_STATES.indexOf('CREATED');
const CORRELATED = SUBSCRIPTION_STATES.indexOf('CORRELATED');
const DELETED = SUBSCRIPTION_STATES.indexOf('DELETED');

export type MessageSubscriptionEvents = 'PROCESS_MESSAGE_SUBSCRIPTION' | 'MESSAGE_START_EVENT_SUBSCRIPTION';

export function projectMessageSubscriptions(tables: Tables): Projector<MessageSubscriptionEvents> {
  return {
    PROCESS_MESSAGE_SUBSCRIPTION: (event) => applyProcessMessageSubscription(tables, event),
    MESSAGE_START_EVENT_SUBSCRIPTION: (event) => applyMessageStartEventSubscription(tables, event),
  };
}

export function applyProcessMessageSubscription(
  tables: Tables,
  event: ProjectedEvent<'PROCESS_MESSAGE_SUBSCRIPTION'>,
): void {
  const { key, value, intent, timestamp } = event;
  const definition = tables.processInstances.find(value.processInstanceKey)?.definition;
  tables.changes.touch(value.processInstanceKey, definition);
  const known = tables.messageSubscriptions.find(key);
  switch (intent) {
    case 'CREATING':
    case 'CREATED':
    case 'MIGRATED':
      tables.messageSubscriptions.put({
        key,
        instance: value.processInstanceKey,
        elementInstance: value.elementInstanceKey,
        definition: definition ?? 0,
        elementId: value.elementId,
        messageName: value.messageName,
        correlationKey: value.correlationKey,
        state: intent === 'MIGRATED' ? SUBSCRIPTION_STATES.indexOf('MIGRATED') : CREATED,
        isOpen: 1,
        openedMs: known?.openedMs ?? timestamp,
        updatedMs: timestamp,
      });
      break;
    case 'CORRELATED':
      if (known !== undefined) {
        const isOpen = value.interrupting ? 0 : known.isOpen;
        tables.messageSubscriptions.change(known, { state: CORRELATED, isOpen, updatedMs: timestamp });
      }
      break;
    case 'DELETING':
    case 'DELETED':
      if (known !== undefined) {
        tables.messageSubscriptions.change(known, { state: DELETED, isOpen: 0, updatedMs: timestamp });
      }
      break;
  }
}

export function applyMessageStartEventSubscription(
  tables: Tables,
  event: ProjectedEvent<'MESSAGE_START_EVENT_SUBSCRIPTION'>,
): void {
  const { key, value, intent, timestamp } = event;
  const known = tables.messageSubscriptions.find(key);
  if (intent === 'CREATED') {
    tables.messageSubscriptions.put({
      key,
      instance: null,
      elementInstance: null,
      definition: value.processDefinitionKey,
      elementId: value.startEventId,
      messageName: value.messageName,
      correlationKey: null,
      state: CREATED,
      isOpen: 1,
      openedMs: timestamp,
      updatedMs: timestamp,
    });
  } else if (intent !== 'CORRELATED' && known !== undefined) {
    tables.messageSubscriptions.change(known, { state: DELETED, isOpen: 0, updatedMs: timestamp });
  }
}
