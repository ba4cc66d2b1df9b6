/** The gaps in the history that are reported to operators, in the form that APIs and backups use. */
import type { Progress } from './progress.js';

/** A period of which a partition lacks some or all history. */
export interface MissingHistory {
  readonly partitionId: number;
  /** The start of the period in ISO 8601, or null if the period reaches back to the beginning. */
  readonly from: string | null;
  readonly until: string;
}

/** Returns the gaps in the history that no operator has accepted as lost. */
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
