/** Projects the PROCESS_INSTANCE events of all elements but the process itself and its sequence flows. */
import { BPMN_ELEMENT_TYPES, type ValueOf } from '@grevy/protocol';
import { endOf, type ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { keyOrNull } from '../../projection/tables.js';
import { ACTIVE } from '../../storage/states.js';
import { gatewayActivated } from '../sequence-flows/joins.js';
import { countElement, endElement } from './counters.js';
import type { ElementInstanceRow } from './row.js';

export function projectElementInstances(tables: Tables): Projector<'PROCESS_INSTANCE'> {
  return {
    PROCESS_INSTANCE: (event) => applyElementInstance(tables, event),
    // The skip of a future row changes no element instance, but open pages must show it in the loop's wait state.
    everyRecord: (record) => {
      if (record.valueType === 'MULTI_INSTANCE' && record.intent === 'ROW_SKIPPED')
        tables.changes.touch(record.value.processInstanceKey, record.value.processDefinitionKey);
    },
  };
}

type Event = ProjectedEvent<'PROCESS_INSTANCE'>;

function applyElementInstance(tables: Tables, event: Event): void {
  const { bpmnElementType, loopCardinality } = event.value;
  if (bpmnElementType === 'PROCESS') return;
  switch (event.intent) {
    case 'ELEMENT_ACTIVATING':
      startElement(tables, event, event.position);
      break;
    case 'ELEMENT_ACTIVATED':
      if (loopCardinality > 0)
        tables.elementInstances.change(elementOf(tables, event), { cardinality: loopCardinality });
      break;
    case 'ELEMENT_COMPLETED':
    case 'ELEMENT_TERMINATED':
      endElement(tables, elementOf(tables, event), endOf(event));
      break;
    case 'ELEMENT_MIGRATED':
      migrateElement(tables, event);
      break;
  }
}

/** Returns the row of an event's element instance, and creates it if the element began before the kept history. */
export function elementOf(tables: Tables, event: Event): ElementInstanceRow {
  return tables.elementInstances.find(event.key) ?? startElement(tables, event, 0);
}

/**
 * Adds the row of an ended element instance from its last event. Unlike an activation, this does not consume the tokens that wait
 * at a joining gateway.
 */
export function addEndedElement(tables: Tables, event: Event): ElementInstanceRow {
  const row = putElement(tables, event, 0);
  endElement(tables, row, endOf(event));
  return row;
}

function startElement(tables: Tables, event: Event, since: number): ElementInstanceRow {
  const { value } = event;
  const row = putElement(tables, event, since);
  const isParallel = value.bpmnElementType === 'PARALLEL_GATEWAY';
  if (isParallel || value.bpmnElementType === 'INCLUSIVE_GATEWAY') {
    gatewayActivated(tables, value.flowScopeKey, value.processDefinitionKey, row.element, isParallel);
  }
  return row;
}

function putElement(tables: Tables, event: Event, since: number): ElementInstanceRow {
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
  return row;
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
