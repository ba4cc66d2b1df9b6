/** Message subscriptions of elements and of start events, and the messages that were correlated to them. */
import { keyToText, NO_KEY, type RecordOf } from '@grevy/protocol';
import type { Entity } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, type Group, type Item, lastOf } from '../item.js';
import { definitionFields } from './process-definitions.js';
import { definitionKeyAt, instanceFields } from './scopes.js';

type ElementEvent = RecordOf<'PROCESS_MESSAGE_SUBSCRIPTION'>;
type StartEvent = RecordOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>;

const WITHOUT_TOOL = {
  toolName: null,
  toolProperties: {},
  extensionProperties: {},
  inboundConnectorType: null,
};

export const MESSAGE_SUBSCRIPTIONS: Entity = {
  id: ['messageSubscriptionKey'],
  key: 'messageSubscriptionKey',
  itemsOf: (history) => [
    ...history
      .lifeCyclesOf('PROCESS_MESSAGE_SUBSCRIPTION')
      .filter(([{ value }]) => !history.isDeleted(value.processInstanceKey))
      .map((events) => ofElement(history, events)),
    ...history
      .lifeCyclesOf('MESSAGE_START_EVENT_SUBSCRIPTION')
      .filter(([{ value }]) => !history.isDeleted(value.processDefinitionKey))
      .map((events) => ofStartEvent(history, events)),
  ],
};

function ofElement(history: History, events: Group<ElementEvent>): Item {
  const { key, intent, value, timestamp } = lastOf(events);
  const state = intent.replace(/ING$/, 'ED');
  const isOpen = state !== 'DELETED' && !(state === 'CORRELATED' && value.interrupting);
  const opened = events.findLast((event) => /^(CREAT|MIGRAT)/.test(event.intent)) ?? events[0];
  return {
    ...elementFields(history, opened, isOpen ? Infinity : opened.position),
    ...WITHOUT_TOOL,
    messageSubscriptionKey: keyToText(key),
    messageSubscriptionType: 'PROCESS_EVENT',
    messageSubscriptionState: state,
    lastUpdatedDate: dateOf(timestamp),
    isOpen,
  };
}

/** A message does not change the subscription of a start event. */
function ofStartEvent(history: History, events: Group<StartEvent>): Item {
  const { key, intent, timestamp } = events.findLast((event) => event.intent !== 'CORRELATED') ?? events[0];
  return {
    ...startEventFields(history, events[0]),
    ...instanceFields(history, NO_KEY),
    ...WITHOUT_TOOL,
    correlationKey: null,
    messageSubscriptionKey: keyToText(key),
    messageSubscriptionType: 'START_EVENT',
    messageSubscriptionState: intent,
    lastUpdatedDate: dateOf(timestamp),
    isOpen: intent !== 'DELETED',
  };
}

export const CORRELATED_MESSAGE_SUBSCRIPTIONS: Entity = {
  id: ['subscriptionKey', 'messageKey', 'processInstanceKey'],
  itemsOf: (history) =>
    [
      ...history.eventsOf('PROCESS_MESSAGE_SUBSCRIPTION'),
      ...history.eventsOf('MESSAGE_START_EVENT_SUBSCRIPTION'),
    ]
      .filter(({ intent, value }) => intent === 'CORRELATED' && !history.isDeleted(value.processInstanceKey))
      .map((event) => ({
        ...(event.valueType === 'PROCESS_MESSAGE_SUBSCRIPTION'
          ? elementFields(history, event, event.position)
          : startEventFields(history, event)),
        subscriptionKey: keyToText(event.key),
        messageKey: keyToText(event.value.messageKey),
        correlationTime: dateOf(event.timestamp),
        partitionId: event.partitionId,
      })),
};

function elementFields(history: History, { value }: ElementEvent, position: number): Item {
  const { processInstanceKey, elementId, messageName, correlationKey } = value;
  return {
    ...definitionFields(history, definitionKeyAt(history, processInstanceKey, position)),
    ...instanceFields(history, processInstanceKey),
    elementInstanceKey: keyToText(value.elementInstanceKey),
    elementId,
    messageName,
    correlationKey,
  };
}

function startEventFields(history: History, { value }: StartEvent): Item {
  return {
    ...definitionFields(history, value.processDefinitionKey),
    ...instanceFields(history, value.processInstanceKey),
    elementInstanceKey: null,
    elementId: value.startEventId,
    messageName: value.messageName,
    correlationKey: value.correlationKey,
  };
}
