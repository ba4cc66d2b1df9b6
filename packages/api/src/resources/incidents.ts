/** The schemas of the incident resource: its fields, filters and sort orders. */
import {
  basicComparisons,
  choiceComparisonsWithNotIn,
  dateComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { choice, date, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { INCIDENT_ERROR_TYPES, INCIDENT_STATES } from '../types/enumerations.js';
import { resource } from './resource.js';

export const incidentResource = resource(
  { filter: 'IncidentFilter', searchResult: 'IncidentResult' },
  {
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    errorType: {
      result: choice(...INCIDENT_ERROR_TYPES),
      filter: choiceComparisonsWithNotIn(...INCIDENT_ERROR_TYPES),
      sort: true,
    },
    errorMessage: { result: text, filter: textComparisons },
    /** A Grevy extension: the ID of the cause, as `GET /grevy/incidents/groups` returns it. */
    causeId: { filter: textComparisons },
    elementId: { result: text, filter: textComparisons, sort: true },
    creationTime: { result: date, filter: dateComparisons, sort: true },
    state: {
      result: choice(...INCIDENT_STATES),
      filter: choiceComparisonsWithNotIn(...INCIDENT_STATES),
      sort: true,
    },
    tenantId: { result: text, filter: textComparisons, sort: true },
    incidentKey: { result: key, filter: basicComparisons, sort: true },
    processDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    elementInstanceKey: { result: key, filter: keyComparisons, sort: true },
    jobKey: { result: nullable(key), filter: keyComparisons, sort: true },
    rootProcessInstanceKey: { result: nullable(key) },
  },
);

export type Incident = Read<typeof incidentResource.searchResult>;
