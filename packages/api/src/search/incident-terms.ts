/** The search terms for incidents. */
import { containing, dateCondition, keyCondition, textCondition } from './conditions.js';
import type { Terms } from './terms.js';
import { TENANT_TERM } from './tenant-term.js';

export const INCIDENT_TERMS: Terms = {
  named: {
    process: {
      value: 'ID',
      meaning: 'id of the process; * is a wildcard',
      filter: (value) => ({ processDefinitionId: textCondition(value) }),
    },
    tenant: TENANT_TERM,
    definition: {
      value: 'KEY',
      meaning: 'key of one version of the process',
      filter: (value, term) => ({ processDefinitionKey: keyCondition(value, term) }),
    },
    element: {
      value: 'ID',
      meaning: 'id of the blocked element',
      filter: (value) => ({ elementId: textCondition(value) }),
    },
    error: {
      value: 'TEXT',
      meaning: 'part of the message',
      isText: true,
      filter: (value) => ({ errorMessage: containing(value) }),
    },
    cause: {
      value: 'ID',
      meaning: 'id of a cause, as grevy incidents --by-cause shows it',
      isCommonWord: true,
      filter: (value) => ({ causeId: textCondition(value) }),
    },
    type: {
      value: 'TYPE',
      meaning: 'kind of error, such as JOB_NO_RETRIES or IO_MAPPING_ERROR',
      filter: (value) => ({ errorType: textCondition(value.toUpperCase()) }),
    },
    instance: {
      value: 'KEY',
      meaning: 'key of the process instance',
      filter: (value, term) => ({ processInstanceKey: keyCondition(value, term) }),
    },
    key: {
      value: 'KEY',
      meaning: 'key of the incident',
      filter: (value, term) => ({ incidentKey: keyCondition(value, term) }),
    },
    job: {
      value: 'KEY',
      meaning: 'key of the job that has failed',
      filter: (value, term) => ({ jobKey: keyCondition(value, term) }),
    },
    created: {
      value: 'DATE',
      meaning: 'day, or time with < or >, of its creation: >2026-12-01',
      isText: true,
      filter: (value, term) => ({ creationTime: dateCondition(value, term) }),
    },
  },
  ofNumber: 'instance',
  ofWord: 'process',
};
