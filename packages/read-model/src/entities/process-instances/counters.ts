/** Changes the rows of process instances, and updates the precomputed instance counts to match. */
import type { Tables } from '../../projection/tables.js';
import { countedState } from '../../storage/states.js';
import { countByHour } from './hourly-counts.js';
import type { ProcessInstanceRow } from './row.js';

export function countInstance(tables: Tables, row: ProcessInstanceRow, change: 1 | -1): void {
  tables.instanceCounts.add(change, row.definition, countedState(row));
  countByHour(tables.hourlyCounts, row, change);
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
