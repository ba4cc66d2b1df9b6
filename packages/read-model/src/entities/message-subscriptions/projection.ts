/** What elements and start events wait for besides jobs: messages, timers, signals and conditions. */
import { makeKey, NO_KEY } from '@grevy/protocol';
import { SUBSCRIPTION_STATES } from '../../storage/states.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';

const CREATED = SUBSCRIPTION_STATES.indexOf('CREATED');
const CORRELATED = SUBSCRIPTION_STATES.indexOf('CORRELATED');
const DELETED = SUBSCRIPTION_STATES.indexOf('DELETED');

export function applyTimer(tables: Tables, { key, value, intent }: ProjectedEvent<'TIMER'>): void {
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  if (intent === 'TRIGGERED' || intent === 'CANCELED') tables.timers.remove(key);
  if (intent !== 'CREATED' && intent !== 'MIGRATED') return;
  tables.timers.put({
    key,
    instance: keyOrNull(value.processInstanceKey),
    elementInstance: keyOrNull(value.elementInstanceKey),
    definition: value.processDefinitionKey,
    targetElementId: value.targetElementId,
    dueMs: value.dueDate,
    repetitions: value.repetitions,
  });
}

export function applySignalSubscription(tables: Tables, event: ProjectedEvent<'SIGNAL_SUBSCRIPTION'>): void {
  const { key, value, intent } = event;
  if (intent === 'DELETED') tables.signalSubscriptions.remove(key);
  else {
    tables.signalSubscriptions.put({
      key,
      elementInstance: keyOrNull(value.catchEventInstanceKey),
      definition: value.processDefinitionKey,
      targetElementId: value.catchEventId,
      signalName: value.signalName,
    });
  }
}

/** Those of start events are left out: nothing waits there. */
export function applyConditionalSubscription(
  tables: Tables,
  event: ProjectedEvent<'CONDITIONAL_SUBSCRIPTION'>,
): void {
  const { key, value, intent } = event;
  if (value.scopeKey === NO_KEY || (intent === 'TRIGGERED' && !value.interrupting)) return;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  if (intent === 'DELETED' || intent === 'TRIGGERED') tables.conditionalSubscriptions.remove(key);
  else {
    tables.conditionalSubscriptions.put({
      key,
      elementInstance: value.scopeKey,
      definition: value.processDefinitionKey,
      targetElementId: value.catchEventId,
      condition: value.condition,
      variableEvents: value.variableEvents.join(','),
    });
  }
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
      correlated(tables, event, {
        definition: known?.definition ?? 0,
        elementInstance: value.elementInstanceKey,
        elementId: value.elementId,
      });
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
  } else if (intent === 'CORRELATED') {
    const definition = value.processDefinitionKey;
    correlated(tables, event, { definition, elementInstance: null, elementId: value.startEventId });
  } else if (known !== undefined) {
    tables.messageSubscriptions.change(known, { state: DELETED, isOpen: 0, updatedMs: timestamp });
  }
}

interface CorrelationPlace {
  readonly definition: number;
  readonly elementInstance: number | null;
  readonly elementId: string;
}

function correlated(
  tables: Tables,
  event: ProjectedEvent<'PROCESS_MESSAGE_SUBSCRIPTION'> | ProjectedEvent<'MESSAGE_START_EVENT_SUBSCRIPTION'>,
  place: CorrelationPlace,
): void {
  const { value } = event;
  tables.statements.add(
    `INSERT OR REPLACE INTO correlations
     (key, subscription, message, instance, elementInstance, definition, elementId, messageName, correlationKey, correlatedMs)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    // A correlation has no key of its own; its record's position is as unique within the partition.
    makeKey(event.partitionId, event.position),
    event.key,
    value.messageKey,
    keyOrNull(value.processInstanceKey),
    place.elementInstance,
    place.definition,
    place.elementId,
    value.messageName,
    value.correlationKey,
    event.timestamp,
  );
}
