/** Changes element instances and keeps their counters in step. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import type { End } from '../../projection/projected-event.js';
import type { Tables } from '../../projection/tables.js';
import { durationBucket } from '../../storage/duration-buckets.js';
import { countedState } from '../../storage/states.js';
import type { ElementInstanceRow } from './row.js';

const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');

/** Whether an element instance is counted. A multi-instance body is not, because its inner instances are. */
export function isCounted(element: { readonly type: number }): boolean {
  return element.type !== BODY;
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
