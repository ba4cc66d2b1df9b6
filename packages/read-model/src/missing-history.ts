/** The gaps that operators have to hear of, as APIs and backups name them. */
import type { Progress } from './progress.js';

/** A period of which a partition lacks some or all history. */
export interface MissingHistory {
  readonly partitionId: number;
  /** ISO 8601; null if the period reaches back to the beginning. */
  readonly from: string | null;
  readonly until: string;
}

/** The gaps whose loss nobody has accepted. */
export function missingHistoryOf(progress: readonly Progress[]): readonly MissingHistory[] {
  return progress.flatMap(({ partitionId, gaps = [] }) =>
    gaps
      .filter(({ isAccepted }) => !isAccepted)
      .map(({ fromMs, untilMs }) => ({
        partitionId,
        from: fromMs === 0 ? null : new Date(fromMs).toISOString(),
        until: new Date(untilMs).toISOString(),
      })),
  );
}
