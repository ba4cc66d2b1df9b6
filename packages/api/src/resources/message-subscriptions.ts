/** Subscriptions that wait for a message, or have waited for one. */
import {
  dateComparisons,
  integerComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { mapOf } from '../schema/composites.js';
import { date, integer, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { MESSAGE_SUBSCRIPTION_STATES } from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

const TYPES = ['START_EVENT', 'PROCESS_EVENT'] as const;

export const messageSubscriptionResource = resource(
  { filter: 'MessageSubscriptionFilter', searchResult: 'MessageSubscriptionResult' },
  {
    messageSubscriptionKey: { result: key, filter: keyComparisons, sort: true },
    processDefinitionKey: { result: nullable(key), filter: keyComparisons },
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    processInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    elementId: { result: text, filter: textComparisons, sort: true },
    elementInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    messageSubscriptionState: { ...choiceField(MESSAGE_SUBSCRIPTION_STATES), sort: true },
    lastUpdatedDate: { result: date, filter: dateComparisons, sort: true },
    messageName: { result: text, filter: textComparisons, sort: true },
    correlationKey: { result: nullable(text), filter: textComparisons, sort: true },
    tenantId: { result: text, filter: textComparisons, sort: true },
    rootProcessInstanceKey: { result: nullable(key) },
    businessId: { result: nullable(text), filter: textComparisons, sort: true },
    messageSubscriptionType: { ...choiceField(TYPES), sort: true },
    processDefinitionName: { result: nullable(text), filter: textComparisons, sort: true },
    processDefinitionVersion: { result: nullable(integer), filter: integerComparisons, sort: true },
    toolName: { result: nullable(text), filter: textComparisons, sort: true },
    toolProperties: { result: mapOf(text) },
    /** A copy of `toolProperties`. Version 9 of the Python client requires the field under this name. */
    extensionProperties: { result: mapOf(text) },
    inboundConnectorType: { result: nullable(text), filter: textComparisons, sort: true },
  },
);

export type MessageSubscription = Read<typeof messageSubscriptionResource.searchResult>;
