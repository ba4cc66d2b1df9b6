/** The schemas of the published API for incidents. */
import { namedObject } from '../schema/composites.js';
import { int64, integer, key, text } from '../schema/scalars.js';

export const incidentProcessInstanceStatisticsByDefinitionFilter = namedObject(
  'IncidentProcessInstanceStatisticsByDefinitionFilter',
  {
    errorHashCode: integer,
  },
  'refused',
);

export const incidentProcessInstanceStatisticsByDefinitionResult = namedObject(
  'IncidentProcessInstanceStatisticsByDefinitionResult',
  {
    processDefinitionId: text,
    processDefinitionKey: key,
    processDefinitionName: text,
    processDefinitionVersion: integer,
    tenantId: text,
    activeInstancesWithErrorCount: int64,
  },
);

export const incidentProcessInstanceStatisticsByErrorResult = namedObject(
  'IncidentProcessInstanceStatisticsByErrorResult',
  {
    errorHashCode: integer,
    errorMessage: text,
    activeInstancesWithErrorCount: int64,
  },
);
