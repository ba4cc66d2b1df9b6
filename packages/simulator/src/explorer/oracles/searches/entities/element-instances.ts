/** The expected element instances, derived from the records. */
import { keyToText } from '@grevy/protocol';
import type { Entity } from '../entity.js';
import { activeIncidentsWithin } from './incidents.js';
import { definitionFields, definitionOf } from './process-definitions.js';
import { instanceFields, lifeCycleFields, scopesOf } from './scopes.js';

export const ELEMENT_INSTANCES: Entity = {
  id: ['elementInstanceKey'],
  key: 'elementInstanceKey',
  itemsOf: (history) =>
    scopesOf(history)
      .filter(({ value }) => value.bpmnElementType !== 'PROCESS')
      .map((scope) => {
        const { elementId, processDefinitionKey, ...value } = scope.value;
        const key = keyToText(scope.key);
        const incidents = activeIncidentsWithin(history, scope.key);
        const own = incidents.findLast(({ elementInstanceKey }) => elementInstanceKey === key);
        const { elementNames } = definitionOf(history, processDefinitionKey);
        return {
          ...definitionFields(history, processDefinitionKey),
          ...instanceFields(history, value.processInstanceKey),
          ...lifeCycleFields(scope),
          elementInstanceKey: key,
          elementInstanceScopeKey: keyToText(value.flowScopeKey),
          elementId,
          elementName: elementNames.get(elementId.replace(/#innerInstance$/, '')) ?? elementId,
          type: value.bpmnElementType,
          hasIncident: incidents.length > 0,
          incidentKey: own?.['incidentKey'] ?? null,
        };
      }),
};
