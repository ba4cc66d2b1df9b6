/** Assigns the partitions of a broker to threads (ADR 26). */
import { allOrClosed } from '../partition/all-or-closed.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import { PartitionThread, type ThreadDependencies } from './partition-thread.js';

/**
 * One for each core but the gateway's. Beside replicas, `nats-server` needs a core as well: on two, they stay on the broker's
 * thread (ADR 104).
 */
export function usualThreads(cores: number, isReplicated: boolean): number {
  const others = Math.ceil(cores) - 1;
  if (isReplicated) return others > 1 ? others : 0;
  return Math.max(1, others);
}

/**
 * @param maxThreads at least 1
 * @returns the partitions in the order of their ids
 * @throws Error with the reason of the first that cannot be opened; none stays open then
 */
export async function openOnThreads(
  partitions: readonly PartitionSettings[],
  maxThreads: number,
  dependencies: ThreadDependencies,
): Promise<readonly PartitionPort[]> {
  const count = Math.min(maxThreads, partitions.length);
  const threads = await allOrClosed(
    Array.from({ length: count }, (_, thread) =>
      PartitionThread.start(
        partitions.filter((_settings, index) => index % count === thread),
        dependencies,
      ),
    ),
  );
  return threads.flatMap((thread) => thread.partitions).sort((a, b) => a.partitionId - b.partitionId);
}
