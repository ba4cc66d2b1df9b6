/** Projects INCIDENT events. An incident also counts for the scopes around it, for its process instance and for all callers. */
import { ERROR_TYPES } from '@grevy/protocol';
import { causeOf } from '@grevy/api/error-messages';
import { MAX_CALL_DEPTH } from '../../limits.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { ACTIVE } from '../../storage/states.js';
import { changeElement } from '../element-instances/counters.js';
import { elementIdOf } from '../jobs/projection.js';
import { JOB_STATES, JobPhase } from '../jobs/row.js';
import { changeInstance } from '../process-instances/counters.js';
import { causeIdOf, messageHash } from './cause.js';
import { type IncidentRow, RESOLVED } from './row.js';

export function projectIncidents(tables: Tables): Projector<'INCIDENT'> {
  return { INCIDENT: (event) => applyIncident(tables, event) };
}

export function applyIncident(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  tables.changes.touch(event.value.processInstanceKey, event.value.processDefinitionKey);
  switch (event.intent) {
    case 'CREATED':
      created(tables, event);
      break;
    case 'RESOLVED':
      resolved(tables, event);
      break;
    case 'MIGRATED':
      migrated(tables, event);
      break;
  }
}

function created(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  const { key, value, timestamp } = event;
  if (tables.incidents.find(key) !== undefined) return;
  addIncident(tables, event);
  tables.incidentNotifications.add(event, elementIdOf(tables, value));
  tables.incidentCounts.add(1, value.processDefinitionKey, Math.floor(timestamp / HOUR_MS));
}

/** Adds an active incident, without notifying anybody of it or counting it in the statistics of new incidents. */
export function addIncident(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  const { key, value } = event;
  putWithCause(tables, activeRowOf(tables, event), event);
  countAround(tables, value.elementInstanceKey, value.processInstanceKey, 1);
  const element = tables.elementInstances.find(value.elementInstanceKey);
  if (element !== undefined) tables.elementInstances.change(element, { incident: key });
  const job = tables.jobs.find(value.jobKey);
  if (job !== undefined && job.phase !== JobPhase.ENDED) {
    tables.jobs.change(job, { phase: JobPhase.BLOCKED });
  }
}

/**
 * Adds an incident that is already resolved. Its element and its job are left unchanged, because they may have a newer incident.
 */
export function addResolvedIncident(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  const { elementInstanceKey, processInstanceKey } = event.value;
  putWithCause(tables, { ...activeRowOf(tables, event), state: RESOLVED, until: event.position }, event);
  countAround(tables, elementInstanceKey, processInstanceKey, 0);
}

function activeRowOf(tables: Tables, event: ProjectedEvent<'INCIDENT'>): IncidentRow {
  const { key, value, timestamp, position } = event;
  return {
    key,
    instance: value.processInstanceKey,
    elementInstance: keyOrNull(value.elementInstanceKey),
    element: elementOf(tables, event),
    cause: 0,
    job: keyOrNull(value.jobKey),
    errorType: ERROR_TYPES.indexOf(value.errorType),
    message: value.errorMessage,
    messageHash: messageHash(value.errorMessage),
    createdMs: timestamp,
    since: position,
    state: ACTIVE,
    until: null,
  };
}

function resolved(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  const { key, value, position, timestamp } = event;
  const incident = tables.incidents.find(key);
  if (incident?.state === RESOLVED) return;
  // The incident has no row if it was created during a period that is missing from the history, and has not been restored from a
  // backup yet.
  if (incident !== undefined) {
    tables.incidents.change(incident, { state: RESOLVED, until: position });
    countAround(tables, value.elementInstanceKey, value.processInstanceKey, -1);
  }
  tables.statements.add(
    'INSERT OR REPLACE INTO incidentResolutions (incident, resolvedMs) VALUES (?, ?)',
    key,
    timestamp,
  );
  const element = tables.elementInstances.find(value.elementInstanceKey);
  if (element !== undefined) tables.elementInstances.change(element, { incident: null });
  // Resolving the incident makes its job activatable again. The engine writes no JOB event for that, so the job's row is updated
  // here.
  const job = tables.jobs.find(value.jobKey);
  if (job !== undefined && job.phase !== JobPhase.ENDED) {
    const state = JOB_STATES.indexOf('CREATED');
    tables.jobs.change(job, { phase: JobPhase.WAITING, state, updatedMs: timestamp });
  }
}

function migrated(tables: Tables, event: ProjectedEvent<'INCIDENT'>): void {
  const incident = tables.incidents.find(event.key);
  if (incident === undefined) return;
  incident.element = elementOf(tables, event);
  putWithCause(tables, incident, event);
}

function elementOf(tables: Tables, { value }: ProjectedEvent<'INCIDENT'>): number {
  return tables.elements.idOf(value.processDefinitionKey, elementIdOf(tables, value));
}

/**
 * Writes an incident, and links it to its row in the table `causes`. The cause's id is looked up each time, because retention
 * deletes unused causes and a cached id could be stale.
 */
function putWithCause(tables: Tables, incident: IncidentRow, { value }: ProjectedEvent<'INCIDENT'>): void {
  const { key, element, errorType, message } = incident;
  const text = causeOf(message);
  const cause = [value.processDefinitionKey, element, errorType, text];
  tables.incidents.put(incident);
  tables.statements.add(
    'INSERT OR IGNORE INTO causes (definition, element, errorType, cause, causeId) VALUES (?, ?, ?, ?, ?)',
    ...cause,
    causeIdOf([value.bpmnProcessId, elementIdOf(tables, value), errorType, text].join(' ')),
  );
  tables.statements.add(
    `UPDATE incidents SET cause = (
       SELECT id FROM causes WHERE definition = ? AND element = ? AND errorType = ? AND cause = ?) WHERE key = ?`,
    ...cause,
    key,
  );
}

export function countAround(
  tables: Tables,
  elementInstanceKey: number,
  processInstanceKey: number,
  change: 1 | 0 | -1,
): void {
  let elementKey: number | null = elementInstanceKey;
  let instanceKey: number | null = processInstanceKey;
  for (let calls = 0; instanceKey !== null && calls < MAX_CALL_DEPTH; calls += 1) {
    while (elementKey !== null) {
      const element = tables.elementInstances.find(elementKey);
      if (element === undefined) break;
      changeElement(tables, element, { incidents: element.incidents + change });
      elementKey = element.scope;
    }
    const instance = tables.processInstances.find(instanceKey);
    if (instance === undefined) return;
    changeInstance(tables, instance, { incidents: instance.incidents + change, hadIncident: 1 });
    tables.changes.touch(instance.key, instance.definition);
    elementKey = instance.parentElement;
    instanceKey = instance.parent;
  }
}
