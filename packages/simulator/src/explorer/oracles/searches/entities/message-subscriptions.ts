/** Message subscriptions of elements and of start events, and the messages that were correlated to them. */
import { type Key, keyToText, NO_KEY, type RecordOf } from '@grevy/protocol';
import { meets } from '../comparison.js';
import type { Condition, Entity } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, type Group, type Item, lastOf } from '../item.js';
import { definitionFields, definitionOf } from './process-definitions.js';
import { businessIdAt, definitionKeyAt, instanceFields } from './scopes.js';

type ElementEvent = RecordOf<'PROCESS_MESSAGE_SUBSCRIPTION'>;
type StartEvent = RecordOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>;

/**
 * Returns a filter condition on a field. Every partition has a copy of a start event's subscription, but a search by this field
 * returns the subscription only once, so the condition ignores the copies.
 */
const withoutCopies =
  (field: string): Condition =>
  (item, operand) =>
    item['isCopy'] !== true && meets(item[field] ?? null, operand);

export const MESSAGE_SUBSCRIPTIONS: Entity = {
  id: ['messageSubscriptionKey'],
  key: 'messageSubscriptionKey',
  conditions: Object.fromEntries(
    ['messageSubscriptionType', 'toolName', 'inboundConnectorType'].map((field) => [
      field,
      withoutCopies(field),
    ]),
  ),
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
    messageSubscriptionKey: keyToText(key),
    messageSubscriptionType: 'PROCESS_EVENT',
    messageSubscriptionState: state,
    lastUpdatedDate: dateOf(timestamp),
    isOpen,
  };
}

/** Builds the item for a start event's subscription. Correlations are ignored, because they do not change that subscription. */
function ofStartEvent(history: History, events: Group<StartEvent>): Item {
  const { key, intent, timestamp } = events.findLast((event) => event.intent !== 'CORRELATED') ?? events[0];
  return {
    ...startEventFields(history, events[0]),
    ...instanceFields(history, NO_KEY),
    isCopy: events[0].partitionId > 1,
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

function elementFields(history: History, { key, value }: ElementEvent, position: number): Item {
  const { processInstanceKey, elementId, messageName, correlationKey } = value;
  const definitionKey = definitionKeyAt(history, processInstanceKey, position);
  const opening = history.eventsOf('PROCESS_MESSAGE_SUBSCRIPTION').find((event) => event.key === key);
  return {
    ...definitionFields(history, definitionKey),
    ...propertyFields(history, definitionKey, elementId),
    ...instanceFields(history, processInstanceKey),
    businessId: businessIdAt(history, processInstanceKey, opening?.position ?? 0),
    elementInstanceKey: keyToText(value.elementInstanceKey),
    elementId,
    messageName,
    correlationKey,
  };
}

function propertyFields(history: History, processDefinitionKey: Key, elementId: string): Item {
  const properties = (definitionOf(history, processDefinitionKey).properties.get(elementId) ?? []).map(
    (each) => [each.attribute('name') ?? '', each.attribute('value') ?? ''] as const,
  );
  const all = Object.fromEntries(properties);
  const toolProperties = Object.fromEntries(
    properties.filter(([name]) => name.startsWith('io.camunda.tool:')),
  );
  return {
    toolName: all['io.camunda.tool:name'] ?? null,
    toolProperties,
    extensionProperties: toolProperties,
    inboundConnectorType: all['inbound.type'] ?? null,
  };
}

function startEventFields(history: History, { value, position }: StartEvent): Item {
  return {
    ...definitionFields(history, value.processDefinitionKey),
    ...propertyFields(history, value.processDefinitionKey, value.startEventId),
    ...instanceFields(history, value.processInstanceKey),
    businessId: businessIdAt(history, value.processInstanceKey, position),
    elementInstanceKey: null,
    elementId: value.startEventId,
    messageName: value.messageName,
    correlationKey: value.correlationKey,
  };
}
