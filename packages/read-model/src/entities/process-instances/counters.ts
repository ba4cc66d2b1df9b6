/** Changes of process and element instances, with the counters that follow them. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { durationBucket } from '../../storage/duration-buckets.js';
import { ACTIVE, WITH_INCIDENT } from '../../storage/states.js';
import type { ElementInstanceRow, ProcessInstanceRow } from '../../storage/rows.js';
import { countByHour } from './hourly-counts.js';
import type { Tables } from '../../projection/tables.js';

type End = Pick<ElementInstanceRow, 'state' | 'endedMs' | 'until'>;

const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');

/** The state that the counters know. */
function countedState({ state, incidents }: { readonly state: number; readonly incidents: number }): number {
  return state === ACTIVE && incidents > 0 ? WITH_INCIDENT : state;
}

/** Its inner instances are counted instead. */
export function isCounted(element: { readonly type: number }): boolean {
  return element.type !== BODY;
}

export function countInstance(tables: Tables, row: ProcessInstanceRow, change: 1 | -1): void {
  tables.instanceCounts.add(change, row.definition, countedState(row));
  countByHour(tables.hourlyCounts, row, change);
}

/** The columns that the counters depend on. */
export type CountedElement = Pick<
  ElementInstanceRow,
  'key' | 'element' | 'type' | 'state' | 'incidents' | 'startedMs' | 'endedMs'
>;

export function countElement(tables: Tables, row: CountedElement, change: 1 | -1): void {
  if (!isCounted(row)) return;
  tables.elementCounts.add(change, row.element, countedState(row));
  if (row.endedMs !== null && row.startedMs > 0) {
    tables.durationCounts.add(change, row.element, durationBucket(row.endedMs - row.startedMs));
  }
}

export function changeInstance(
  tables: Tables,
  row: ProcessInstanceRow,
  changes: Partial<ProcessInstanceRow>,
): void {
  countInstance(tables, row, -1);
  tables.processInstances.change(row, changes);
  countInstance(tables, row, 1);
}

export function endElement(tables: Tables, row: ElementInstanceRow, { state, endedMs, until }: End): void {
  countElement(tables, row, -1);
  row.state = state;
  row.endedMs = endedMs;
  row.until = until;
  row.tokens = null;
  tables.elementInstances.changed(row);
  countElement(tables, row, 1);
}

export function changeElement(
  tables: Tables,
  row: ElementInstanceRow,
  changes: Partial<ElementInstanceRow>,
): void {
  countElement(tables, row, -1);
  tables.elementInstances.change(row, changes);
  countElement(tables, row, 1);
}
