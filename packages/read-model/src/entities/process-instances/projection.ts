/** PROCESS_INSTANCE events: process instances, element instances and taken sequence flows. */
import { BPMN_ELEMENT_TYPES, type ValueOf } from '@grevy/protocol';
import { HOUR_MS } from '../../storage/column-values.js';
import type { ElementInstanceRow, ProcessInstanceRow } from '../../storage/rows.js';
import { ACTIVE, COMPLETED, TERMINATED, Usage } from '../../storage/states.js';
import { gatewayActivated, tokenArrived, tokenDeleted } from '../sequence-flows/joins.js';
import { changeInstance, countElement, countInstance, endElement } from './counters.js';
import { keyOrNull, type Tables } from '../../projection/tables.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';

/** Only what tells of the event itself: the rest of the envelope is not needed. */
type Event = ProjectedEvent<'PROCESS_INSTANCE'>;

export function applyProcessInstance(tables: Tables, event: Event): void {
  const { value, intent } = event;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  const isProcess = value.bpmnElementType === 'PROCESS';
  switch (intent) {
    case 'SEQUENCE_FLOW_TAKEN':
      flowTaken(tables, event);
      break;
    case 'SEQUENCE_FLOW_DELETED':
      flowDeleted(tables, event);
      break;
    case 'ELEMENT_ACTIVATING':
      if (isProcess) startInstance(tables, event, event.position);
      else startElement(tables, event, event.position);
      break;
    case 'ELEMENT_ACTIVATED':
      if (!isProcess && value.loopCardinality > 0) {
        tables.elementInstances.change(elementOf(tables, event), { cardinality: value.loopCardinality });
      }
      break;
    case 'ELEMENT_COMPLETED':
    case 'ELEMENT_TERMINATED': {
      const ended = {
        state: intent === 'ELEMENT_COMPLETED' ? COMPLETED : TERMINATED,
        endedMs: event.timestamp,
        until: event.position,
        tokens: null,
      };
      if (isProcess) endInstance(tables, event, ended);
      else endElement(tables, elementOf(tables, event), ended);
      break;
    }
    case 'ELEMENT_MIGRATED':
      if (isProcess) migrateInstance(tables, event);
      else migrateElement(tables, event);
      break;
  }
}

/** The row of an event's process instance; one that began before the history that is kept gets a row. */
export function instanceOf(tables: Tables, event: Event): ProcessInstanceRow {
  return tables.processInstances.find(event.key) ?? startInstance(tables, event, 0);
}

export function elementOf(tables: Tables, event: Event): ElementInstanceRow {
  return tables.elementInstances.find(event.key) ?? startElement(tables, event, 0);
}

/** @param since position of the record, 0 if it began before */
function startInstance(tables: Tables, event: Event, since: number): ProcessInstanceRow {
  const { key, value, timestamp } = event;
  const known = tables.processInstances.find(key);
  if (known !== undefined) countInstance(tables, known, -1);
  const parent = keyOrNull(value.parentProcessInstanceKey);
  const row: ProcessInstanceRow = {
    incidents: known?.incidents ?? 0,
    hadIncident: known?.hadIncident ?? 0,
    tokens: known?.tokens ?? null,
    state: known?.state ?? ACTIVE,
    endedMs: known?.endedMs ?? null,
    until: known?.until ?? null,
    key,
    definition: value.processDefinitionKey,
    process: tables.processes.idOf(value.bpmnProcessId, value.tenantId),
    parent,
    parentElement: keyOrNull(value.parentElementInstanceKey),
    root: parent === null ? null : (tables.processInstances.find(parent)?.root ?? parent),
    startedMs: since === 0 ? 0 : timestamp,
    since,
    tags: value.tags.length === 0 ? null : JSON.stringify(value.tags),
    businessId: value.businessId === '' ? null : value.businessId,
  };
  tables.processInstances.put(row);
  countInstance(tables, row, 1);
  if (known === undefined && since > 0) {
    tables.usageCounts.add(1, value.tenantId, Math.floor(timestamp / HOUR_MS), Usage.PROCESS_INSTANCES);
  }
  const caller = row.parentElement === null ? undefined : tables.elementInstances.find(row.parentElement);
  if (caller !== undefined) tables.elementInstances.change(caller, { called: key });
  return row;
}

function endInstance(tables: Tables, event: Event, ended: Partial<ProcessInstanceRow>): void {
  const row = instanceOf(tables, event);
  changeInstance(tables, row, ended);
  tables.finishedCounts.add(row.process, Math.floor(event.timestamp / HOUR_MS));
}

function startElement(tables: Tables, event: Event, since: number): ElementInstanceRow {
  const { key, value, timestamp } = event;
  const known = tables.elementInstances.find(key);
  if (known !== undefined) countElement(tables, known, -1);
  const element = tables.elements.idOf(value.processDefinitionKey, value.elementId);
  const row: ElementInstanceRow = {
    state: known?.state ?? ACTIVE,
    endedMs: known?.endedMs ?? null,
    until: known?.until ?? null,
    incidents: known?.incidents ?? 0,
    incident: known?.incident ?? null,
    called: known?.called ?? null,
    cardinality: known?.cardinality ?? 0,
    tokens: known?.tokens ?? null,
    key,
    instance: value.processInstanceKey,
    scope: scopeOf(value),
    element,
    type: BPMN_ELEMENT_TYPES.indexOf(value.bpmnElementType),
    startedMs: since === 0 ? 0 : timestamp,
    since,
  };
  tables.elementInstances.put(row);
  countElement(tables, row, 1);
  const isParallel = value.bpmnElementType === 'PARALLEL_GATEWAY';
  if (isParallel || value.bpmnElementType === 'INCLUSIVE_GATEWAY') {
    gatewayActivated(tables, value.flowScopeKey, value.processDefinitionKey, element, isParallel);
  }
  return row;
}

function flowTaken(tables: Tables, event: Event): void {
  const { value, position } = event;
  const flow = tables.elements.idOf(value.processDefinitionKey, value.elementId);
  tables.takenFlows.add(value.processInstanceKey, flow, position);
  tokenArrived(tables, value.flowScopeKey, value.processDefinitionKey, flow);
}

/** The token goes on to take a flow of the new definition, and counts there. */
function flowDeleted(tables: Tables, { value, position }: Event): void {
  const flow = tables.elements.idOf(value.processDefinitionKey, value.elementId);
  tables.takenFlows.add(value.processInstanceKey, flow, position, -1);
  tokenDeleted(tables, value.flowScopeKey, flow);
}

function migrateInstance(tables: Tables, event: Event): void {
  const row = instanceOf(tables, event);
  const { value } = event;
  // The former definition has one instance less.
  tables.changes.touch(row.key, row.definition);
  countInstance(tables, row, -1);
  row.definition = value.processDefinitionKey;
  row.process = tables.processes.idOf(value.bpmnProcessId, value.tenantId);
  tables.processInstances.put(row);
  countInstance(tables, row, 1);
}

function migrateElement(tables: Tables, event: Event): void {
  const row = elementOf(tables, event);
  countElement(tables, row, -1);
  row.element = tables.elements.idOf(event.value.processDefinitionKey, event.value.elementId);
  tables.elementInstances.put(row);
  countElement(tables, row, 1);
}

function scopeOf({ flowScopeKey, processInstanceKey }: ValueOf<'PROCESS_INSTANCE'>): number | null {
  return flowScopeKey === processInstanceKey ? null : keyOrNull(flowScopeKey);
}
