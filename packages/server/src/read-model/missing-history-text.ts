/** Formats the messages about missing history for the log and the command line. */
import type { MissingHistory } from '@grevy/read-model';

export const MISSING_HISTORY_ADVICE =
  'Restore it from a backup with "grevy history restore", or accept the loss with "grevy history accept-loss". Until then, new backups have incomplete history, and retention keeps the last complete one.';

export function formatMissingHistory({ partitionId, from, until }: MissingHistory): string {
  const period = from === null ? `before ${until}` : `between ${from} and ${until}`;
  return `The history of partition ${partitionId} is incomplete ${period}.`;
}
