/** The search terms for incidents. */
import { textCondition } from './conditions.js';
import { dateTerm, idTerm, keyTerm, partOfTextTerm } from './field-terms.js';
import type { Terms } from './terms.js';
import { TENANT_TERM } from './tenant-term.js';

export const INCIDENT_TERMS: Terms = {
  named: {
    process: idTerm('processDefinitionId', 'id of the process; * is a wildcard'),
    tenant: TENANT_TERM,
    definition: keyTerm('processDefinitionKey', 'key of one version of the process'),
    element: idTerm('elementId', 'id of the blocked element'),
    error: partOfTextTerm('errorMessage', 'part of the message'),
    cause: {
      ...idTerm('causeId', 'id of a cause, as grevy incidents --by-cause shows it'),
      isCommonWord: true,
    },
    type: {
      value: 'TYPE',
      meaning: 'kind of error, such as JOB_NO_RETRIES or IO_MAPPING_ERROR',
      filter: (value) => ({ errorType: textCondition(value.toUpperCase()) }),
    },
    instance: keyTerm('processInstanceKey', 'key of the process instance'),
    key: keyTerm('incidentKey', 'key of the incident'),
    job: keyTerm('jobKey', 'key of the job that has failed'),
    created: dateTerm('creationTime', 'day, or time with < or >, of its creation: >2026-12-01'),
  },
  ofNumber: 'instance',
  ofWord: 'process',
};
