/** Element instances. */
import { dateComparisons, keyComparisons, textComparisons } from '../schema/comparisons.js';
import { choice, date, flag, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { ELEMENT_INSTANCE_STATES, ELEMENT_TYPES } from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const elementInstanceResource = resource(
  {
    filter: 'ElementInstanceFilter',
    alternative: 'ElementInstanceFilterFields',
    searchResult: 'ElementInstanceResult',
  },
  {
    processDefinitionId: { result: text, filter: text, sort: true },
    state: { ...choiceField(ELEMENT_INSTANCE_STATES), sort: true },
    type: { result: choice(...ELEMENT_TYPES), filter: choice(...ELEMENT_TYPES), sort: true },
    elementId: { result: text, filter: textComparisons, sort: true },
    elementName: { result: text, filter: textComparisons, sort: true },
    /**
     * A Grevy extension: whether the element ended during a gap in the history. The published API has no such state, so the state
     * is `TERMINATED`.
     */
    isOutcomeUnknown: { result: flag, filter: flag },
    hasIncident: { result: flag, filter: flag },
    tenantId: { result: text, filter: text, sort: true },
    elementInstanceKey: { result: key, filter: keyComparisons, sort: true },
    processInstanceKey: { result: key, filter: key, sort: true },
    processDefinitionKey: { result: key, filter: key, sort: true },
    incidentKey: { result: nullable(key), filter: key, sort: true },
    startDate: { result: date, filter: dateComparisons, sort: true },
    endDate: { result: nullable(date), filter: dateComparisons, sort: true },
    /** The enclosing element instance or process instance. The result is a Grevy extension. */
    elementInstanceScopeKey: { result: key, filter: key },
    rootProcessInstanceKey: { result: nullable(key) },
  },
);

export type ElementInstance = Read<typeof elementInstanceResource.searchResult>;
