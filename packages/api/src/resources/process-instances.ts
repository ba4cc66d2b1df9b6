/** Process instances. */
import {
  choiceComparisons,
  dateComparisons,
  integerComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { listOf } from '../schema/composites.js';
import {
  alternatives,
  filter,
  tagConditions,
  valueConditions,
  variableConditions,
} from '../schema/filter.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { named, nullable, type Read } from '../schema/schema.js';
import {
  ELEMENT_INSTANCE_STATES,
  PROCESS_INSTANCE_STATES,
  RUNNING_INSTANCE_STATES,
} from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const processInstanceResource = resource(
  {
    filter: 'ProcessInstanceFilter',
    alternative: 'ProcessInstanceFilterFields',
    searchResult: 'ProcessInstanceResult',
  },
  {
    startDate: { result: date, filter: dateComparisons, sort: true },
    endDate: { result: nullable(date), filter: dateComparisons, sort: true },
    state: { ...choiceField(PROCESS_INSTANCE_STATES), sort: true },
    /**
     * A Grevy extension: whether the instance ended while the read model was missing records, so that its outcome is unknown.
     * Camunda's API has no state for this, so `state` is `TERMINATED`.
     */
    isOutcomeUnknown: { result: flag, filter: flag },
    hasIncident: { result: flag, filter: flag, sort: true },
    tenantId: { result: text, filter: textComparisons, sort: true },
    variables: { filter: variableConditions },
    /** A Grevy extension that filters by nested fields, by comparisons, and by values in any variable. */
    values: { filter: valueConditions },
    processInstanceKey: { result: key, filter: keyComparisons, sort: true },
    parentProcessInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    parentElementInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    batchOperationId: { filter: textComparisons },
    batchOperationKey: { filter: textComparisons },
    errorMessage: { filter: textComparisons },
    hasRetriesLeft: { filter: flag },
    elementInstanceState: { filter: choiceComparisons(...ELEMENT_INSTANCE_STATES) },
    elementId: { filter: textComparisons },
    hasElementInstanceIncident: { filter: flag },
    incidentErrorHashCode: { filter: integerComparisons },
    /** A Grevy extension that matches instances with an active incident of this `causeId` (see `GET /grevy/incidents/groups`). */
    incidentCauseId: { filter: textComparisons },
    /** A Grevy extension that matches instances with a job of this type that waits for a worker. */
    waitingJobType: { filter: textComparisons },
    tags: { result: listOf(text), filter: tagConditions },
    businessId: { result: nullable(text), filter: textComparisons, sort: true },
    processDefinitionId: { result: text, filter: textComparisons, sort: true },
    processDefinitionName: { result: nullable(text), filter: textComparisons, sort: true },
    processDefinitionVersion: { result: integer, filter: integerComparisons, sort: true },
    processDefinitionVersionTag: { result: nullable(text), filter: textComparisons, sort: true },
    processDefinitionKey: { result: key, filter: keyComparisons, sort: true },
    rootProcessInstanceKey: { result: nullable(key) },
    suspendedDate: { result: nullable(date), filter: dateComparisons, sort: true },
  },
);

export type ProcessInstance = Read<typeof processInstanceResource.searchResult>;

/** Whether a process instance is active or suspended. */
export function isRunning({ state }: { readonly state: string }): boolean {
  return RUNNING_INSTANCE_STATES.some((running) => running === state);
}

/**
 * The filter fields for the instances of one process definition. The fields about the definition itself are left out, because the
 * request's URL already selects it.
 */
const FIELDS_WITHIN_DEFINITION = Object.fromEntries(
  Object.entries(processInstanceResource.filterFields).filter(
    ([name]) => !name.startsWith('processDefinition'),
  ),
);

export const processDefinitionStatisticsFilter = named(
  'ProcessDefinitionStatisticsFilter',
  filter({
    ...FIELDS_WITHIN_DEFINITION,
    $or: alternatives(named('BaseProcessInstanceFilterFields', filter(FIELDS_WITHIN_DEFINITION))),
  }),
);
