/** The API resource for jobs. */
import {
  dateComparisons,
  integerComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { mapOf } from '../schema/composites.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { JOB_KINDS, JOB_LISTENER_EVENT_TYPES, JOB_STATES } from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const jobResource = resource(
  { filter: 'JobFilter', searchResult: 'JobSearchResult' },
  {
    deadline: { result: nullable(date), filter: dateComparisons, sort: true },
    deniedReason: { result: nullable(text), filter: textComparisons, sort: true },
    elementId: { result: nullable(text), filter: textComparisons, sort: true },
    elementInstanceKey: { result: key, filter: keyComparisons, sort: true },
    endTime: { result: nullable(date), filter: dateComparisons, sort: true },
    errorCode: { result: nullable(text), filter: textComparisons, sort: true },
    errorMessage: { result: nullable(text), filter: textComparisons, sort: true },
    hasFailedWithRetriesLeft: { result: flag, filter: flag, sort: true },
    isDenied: { result: nullable(flag), filter: flag, sort: true },
    jobKey: { result: key, filter: keyComparisons, sort: true },
    kind: { ...choiceField(JOB_KINDS), sort: true },
    listenerEventType: { ...choiceField(JOB_LISTENER_EVENT_TYPES), sort: true },
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    processDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    retries: { result: integer, filter: integerComparisons, sort: true },
    state: { ...choiceField(JOB_STATES), sort: true },
    tenantId: { result: text, filter: textComparisons, sort: true },
    type: { result: text, filter: textComparisons, sort: true },
    worker: { result: text, filter: textComparisons, sort: true },
    creationTime: { result: nullable(date), filter: dateComparisons, sort: true },
    lastUpdateTime: { result: nullable(date), filter: dateComparisons },
    customHeaders: { result: mapOf(text) },
    failedAttempts: { result: integer },
    /** When the job's backoff ends; null without one. */
    retryDate: { result: nullable(date) },
    /** Whether a worker has the job now. Otherwise, `worker` and `deadline` are those of its last activation. */
    isActivated: { result: nullable(flag) },
    rootProcessInstanceKey: { result: nullable(key) },
    businessId: { result: nullable(text) },
    priority: { result: integer, filter: integerComparisons, sort: true },
  },
);

export type Job = Read<typeof jobResource.searchResult>;
