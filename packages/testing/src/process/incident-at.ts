/** Finds the incident that a test wants to resolve. */
import type { EngineState } from '@grevy/engine';
import type { Key, ValueOf } from '@grevy/protocol';

/** Returns the open incidents at an element, in the order of their creation. */
export function incidentsAt(state: EngineState, elementId: string): readonly Key[] {
  return [...state.incidents.entries()]
    .flatMap(([key, { value }]) =>
      [value.elementId, elementIdOfIncident(state, value)].includes(elementId) ? [key as Key] : [],
    )
    .sort((a, b) => a - b);
}

/** Returns the id of an incident's element. The incident of an uncaught error has NO_CATCH_EVENT_FOUND in place of that id. */
export function elementIdOfIncident(state: EngineState, incident: ValueOf<'INCIDENT'>): string {
  return (state.elementInstances.get(incident.elementInstanceKey)?.value ?? incident).elementId;
}
