/** A period that the history lacks, as the management port names it and as commands print it. */
import { formatDate } from '../../terminal/format-date.js';

export interface MissingPeriod {
  readonly partitionId: number;
  readonly from: string | null;
  readonly until: string;
}

/** Such as `partition 1 before 2026-03-01 12:00:00`. */
export function formatMissingPeriod({ partitionId, from, until }: MissingPeriod): string {
  const period =
    from === null ? `before ${formatDate(until)}` : `between ${formatDate(from)} and ${formatDate(until)}`;
  return `partition ${partitionId} ${period}`;
}

/** One indented line for each. The replicas of a partition often lack the same period. */
export function formatMissingPeriods(periods: readonly MissingPeriod[]): string {
  return [...new Set(periods.map((period) => `  ${formatMissingPeriod(period)}`))].join('\n');
}
