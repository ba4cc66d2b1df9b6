/** The gaps in the history that are reported to operators, in the form that APIs and backups use. */
import type { MissingHistory } from '@grevy/api';
import type { Progress } from './progress.js';

export type { MissingHistory };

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
