/** The schemas of the published API for incidents. */
import { object } from '../schema/composites.js';
import { int64, integer, key, text } from '../schema/scalars.js';
import { named } from '../schema/schema.js';

export const incidentProcessInstanceStatisticsByDefinitionFilter = named(
  'IncidentProcessInstanceStatisticsByDefinitionFilter',
  object(
    {
      errorHashCode: integer,
    },
    'refused',
  ),
);

export const incidentProcessInstanceStatisticsByDefinitionResult = named(
  'IncidentProcessInstanceStatisticsByDefinitionResult',
  object({
    processDefinitionId: text,
    processDefinitionKey: key,
    processDefinitionName: text,
    processDefinitionVersion: integer,
    tenantId: text,
    activeInstancesWithErrorCount: int64,
  }),
);

export const incidentProcessInstanceStatisticsByErrorResult = named(
  'IncidentProcessInstanceStatisticsByErrorResult',
  object({
    errorHashCode: integer,
    errorMessage: text,
    activeInstancesWithErrorCount: int64,
  }),
);
