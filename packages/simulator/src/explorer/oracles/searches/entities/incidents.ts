/** Incidents. */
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

/** Where an incident, a job or a user task belongs, as of the position of its last event. */
export function placeFields(history: History, value: PlacedValue, position: number): Item {
  const { elementId, elementInstanceKey } = value;
  return {
    ...definitionFields(history, value.processDefinitionKey),
    ...instanceFields(history, value.processInstanceKey),
    elementInstanceKey: keyToText(elementInstanceKey),
    elementId: elementId === NO_CATCH_EVENT_FOUND ? elementIdOf(history, value, position) : elementId,
  };
}

/** The element may have been migrated since, even to another ID in the same definition. */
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

/** The active incidents of the scope, of what it contains, and of what it has called. */
export function activeIncidentsWithin(history: History, scopeKey: Key): readonly Item[] {
  const key = keyToText(scopeKey);
  return history.computed(activeIncidents).filter(({ ancestorKeys }) => listIn(ancestorKeys).includes(key));
}

/** Deleting the history of a called instance does not undo that its callers have had an incident. */
export function hadIncidentWithin(history: History, scopeKey: Key): boolean {
  return history
    .eventsOf('INCIDENT')
    .some(({ value }) => ancestorsOf(history, value.elementInstanceKey).some(({ key }) => key === scopeKey));
}

/** Java's hash code of a string. */
function hashCodeOf(text: string): number {
  return text.split('').reduce((hash, unit) => (hash * 31 + unit.charCodeAt(0)) | 0, 0);
}
