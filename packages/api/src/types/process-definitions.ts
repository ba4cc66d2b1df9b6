/** The schemas of the published API for process definitions, their forms and their statistics. */
import { listOf, namedObject } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const formResult = namedObject('FormResult', {
  tenantId: text,
  formId: text,
  schema: text,
  version: int64,
  formKey: key,
});

export const processElementStatisticsResult = namedObject('ProcessElementStatisticsResult', {
  elementId: text,
  active: int64,
  canceled: int64,
  incidents: int64,
  completed: int64,
});

/**
 * The counts for one element. `active` counts its instances without an incident, and `incidents` counts those with an incident,
 * including incidents in nested or called instances.
 */
export type ElementStatistics = Result<typeof processElementStatisticsResult>;

export const processDefinitionElementStatisticsQueryResult = namedObject(
  'ProcessDefinitionElementStatisticsQueryResult',
  {
    items: listOf(processElementStatisticsResult),
  },
);

export const processDefinitionInstanceStatisticsResult = namedObject(
  'ProcessDefinitionInstanceStatisticsResult',
  {
    processDefinitionId: text,
    tenantId: text,
    latestProcessDefinitionName: nullable(text),
    hasMultipleVersions: flag,
    activeInstancesWithoutIncidentCount: int64,
    activeInstancesWithIncidentCount: int64,
  },
);

export type ProcessStatistics = Result<typeof processDefinitionInstanceStatisticsResult>;

export const processDefinitionInstanceVersionStatisticsFilter = namedObject(
  'ProcessDefinitionInstanceVersionStatisticsFilter',
  {
    processDefinitionId: text,
    tenantId: optional(text),
  },
  'refused',
);

export const processDefinitionInstanceVersionStatisticsResult = namedObject(
  'ProcessDefinitionInstanceVersionStatisticsResult',
  {
    processDefinitionId: text,
    processDefinitionKey: key,
    processDefinitionName: nullable(text),
    tenantId: text,
    processDefinitionVersion: integer,
    activeInstancesWithIncidentCount: int64,
    activeInstancesWithoutIncidentCount: int64,
  },
);

export type VersionStatistics = Result<typeof processDefinitionInstanceVersionStatisticsResult>;

export const processDefinitionMessageSubscriptionStatisticsResult = namedObject(
  'ProcessDefinitionMessageSubscriptionStatisticsResult',
  {
    processDefinitionId: text,
    tenantId: text,
    processDefinitionKey: key,
    processInstancesWithActiveSubscriptions: int64,
    activeSubscriptions: int64,
  },
);
