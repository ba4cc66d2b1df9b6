/**
 * Counts the instances of each definition by hour (ADR 189). An instance counts once in the hour of its start, and once in the
 * hour of its end. Completions are also grouped by duration, so the same rows give both the throughput and the duration
 * percentiles.
 */
import { HOUR_MS } from '../../storage/column-values.js';
import type { CounterTable } from '../../storage/counter-table.js';
import { durationBucket } from '../../storage/duration-buckets.js';
import { COMPLETED, Measure } from '../../storage/states.js';
import type { ProcessInstanceRow } from './row.js';

export function countByHour(
  hourlyCounts: CounterTable<[number, number, number]>,
  row: ProcessInstanceRow,
  change: 1 | -1,
): void {
  const { definition, startedMs, endedMs } = row;
  if (startedMs > 0) {
    const hour = Math.floor(startedMs / HOUR_MS);
    hourlyCounts.add(change, definition, hour, Measure.STARTED);
    if (row.hadIncident === 1) hourlyCounts.add(change, definition, hour, Measure.HAD_INCIDENT);
  }
  if (endedMs !== null) {
    hourlyCounts.add(change, definition, Math.floor(endedMs / HOUR_MS), measureOfEnd(row, endedMs));
  }
}

function measureOfEnd({ state, startedMs }: ProcessInstanceRow, endedMs: number): number {
  if (state !== COMPLETED) return Measure.CANCELED;
  return startedMs > 0 ? durationBucket(endedMs - startedMs) : Measure.COMPLETED_WITHOUT_START;
}
