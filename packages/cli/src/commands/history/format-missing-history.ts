/** The format of a period that is missing from the history, as the management port reports it. */
import type { MissingHistory } from '@grevy/api';
import { formatDate } from '../../terminal/format-date.js';

/** Formats a missing period, for example as `partition 1 before 2026-03-01 12:00:00`. */
export function formatMissingPeriod({ partitionId, from, until }: MissingHistory): string {
  const period =
    from === null ? `before ${formatDate(until)}` : `between ${formatDate(from)} and ${formatDate(until)}`;
  return `partition ${partitionId} ${period}`;
}

/** Formats one indented line for each distinct period. Duplicates are common, because replicas often lack the same period. */
export function formatMissingPeriods(periods: readonly MissingHistory[]): string {
  return [...new Set(periods.map((period) => `  ${formatMissingPeriod(period)}`))].join('\n');
}
