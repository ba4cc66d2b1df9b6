/** Messages that have reached a process instance. */
import {
  basicComparisons,
  dateComparisons,
  integerComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { date, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { resource } from './resource.js';

export const correlatedMessageSubscriptionResource = resource(
  { filter: 'CorrelatedMessageSubscriptionFilter', searchResult: 'CorrelatedMessageSubscriptionResult' },
  {
    correlationKey: { result: nullable(text), filter: textComparisons, sort: true },
    correlationTime: { result: date, filter: dateComparisons, sort: true },
    elementId: { result: text, filter: textComparisons, sort: true },
    elementInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    messageKey: { result: key, filter: basicComparisons, sort: true },
    messageName: { result: text, filter: textComparisons, sort: true },
    partitionId: { result: integer, filter: integerComparisons, sort: true },
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    processDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    subscriptionKey: { result: key, filter: keyComparisons, sort: true },
    tenantId: { result: text, filter: textComparisons, sort: true },
    rootProcessInstanceKey: { result: nullable(key) },
    businessId: { result: nullable(text), filter: textComparisons, sort: true },
  },
);
