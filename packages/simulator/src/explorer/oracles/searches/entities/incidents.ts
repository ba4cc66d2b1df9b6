/** The expected incidents, derived from the records. */
import { type Key, keyToText, NO_CATCH_EVENT_FOUND, type ValueOf } from '@grevy/protocol';
import { type Entity, itemsOf } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, type Item, keyOrNull, lastOf, listIn } from '../item.js';
import { definitionFields } from './process-definitions.js';
import { ancestorsOf, instanceFields, scopeOf } from './scopes.js';

export const INCIDENTS: Entity = {
  id: ['incidentKey'],
  key: 'incidentKey',
  itemsOf: (history) =>
    history
      .lifeCyclesOf('INCIDENT')
      .filter(([{ value }]) => !history.isDeleted(value.processInstanceKey))
      .map((events) => {
        const { key, value, intent, position } = lastOf(events);
        const { errorType, errorMessage } = events[0].value;
        return {
          ...placeFields(history, value, position),
          incidentKey: keyToText(key),
          errorType,
          errorMessage,
          incidentErrorHashCode: hashCodeOf(errorMessage),
          creationTime: dateOf(events[0].timestamp),
          state: intent === 'RESOLVED' ? 'RESOLVED' : 'ACTIVE',
          jobKey: keyOrNull(value.jobKey),
          ancestorKeys: ancestorsOf(history, value.elementInstanceKey).map((scope) => keyToText(scope.key)),
        };
      }),
};

type PlacedValue = ValueOf<'INCIDENT' | 'JOB' | 'USER_TASK'>;

/** Returns the definition, instance and element of an incident, job or user task, as of the log position of its last event. */
export function placeFields(history: History, value: PlacedValue, position: number): Item {
  const { elementId, elementInstanceKey } = value;
  return {
    ...definitionFields(history, value.processDefinitionKey),
    ...instanceFields(history, value.processInstanceKey),
    elementInstanceKey: keyToText(elementInstanceKey),
    elementId: elementId === NO_CATCH_EVENT_FOUND ? elementIdOf(history, value, position) : elementId,
  };
}

/** Returns the element's ID as of a log position. A later migration may have changed the ID, even within the same definition. */
function elementIdOf(history: History, value: PlacedValue, position: number): string {
  const scope = scopeOf(history, value.elementInstanceKey);
  const then = scope.events.findLast(
    (event) => event.position < position && event.value.processDefinitionKey === value.processDefinitionKey,
  );
  return (then ?? scope).value.elementId;
}

export function activeIncidents(history: History): readonly Item[] {
  return itemsOf(INCIDENTS, history).filter(({ state }) => state === 'ACTIVE');
}

/** Returns the active incidents of a scope, including those of nested scopes and called processes. */
export function activeIncidentsWithin(history: History, scopeKey: Key): readonly Item[] {
  const key = keyToText(scopeKey);
  return history.computed(activeIncidents).filter(({ ancestorKeys }) => listIn(ancestorKeys).includes(key));
}

/** Whether a scope has ever had an incident. Incidents of called instances count even after their history was deleted. */
export function hadIncidentWithin(history: History, scopeKey: Key): boolean {
  return history
    .eventsOf('INCIDENT')
    .some(({ value }) => ancestorsOf(history, value.elementInstanceKey).some(({ key }) => key === scopeKey));
}

/** Java's hash code of a string. */
function hashCodeOf(text: string): number {
  return text.split('').reduce((hash, unit) => (hash * 31 + unit.charCodeAt(0)) | 0, 0);
}
