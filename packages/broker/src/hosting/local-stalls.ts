/** Detects stalls in the broker's own process: in its disk, its threads and the logs that it leads. */
import type { ManagedPartition, Stall } from '@grevy/management';
import { OVERDUE_WRITE_MS } from '../limits.js';

export function localStalls(partitions: readonly ManagedPartition[], syncMs: number): readonly Stall[] {
  const stalls: Stall[] = [];
  const add = (subject: string, reason: string) => stalls.push({ subject, reason, affectsReadiness: true });
  if (syncMs > OVERDUE_WRITE_MS)
    add('The disk of the data directory', `takes at least ${syncMs} ms for a sync`);
  for (const { partitionId, status } of partitions) {
    // The broker stays ready, because its other partitions work, and this one does until its state has outgrown the memory.
    if (status.isCheckpointOverdue === true) {
      const subject = `The checkpoint of partition ${partitionId}`;
      stalls.push({ subject, reason: 'makes no progress: check the disk', affectsReadiness: false });
    }
    if (status.isThreadHung === true) add(`The thread of partition ${partitionId}`, 'does not respond');
    // An unhealthy partition is not reported as stalled, because the cause is known, such as a full disk, and its broker still
    // serves searches.
    else if (status.isCommitOverdue === true && status.health === 'HEALTHY')
      add(`The log of partition ${partitionId}`, 'commits nothing: check the disk');
  }
  return stalls;
}
