// Has a cluster compact what it no longer needs of the log of a partition.
import { expect } from 'vitest';
import { ManagementCalls } from '../server/management-calls.js';
import type { RunningCluster } from './running-cluster.js';

/** Entries that may be new since: those of checks, and of a leader that has just begun. */
const NEWEST_ENTRIES = 20;

/** It takes a moment until all replicas and exporters have had what goes. The endpoint of partitions must be open. */
export async function shortenLog(cluster: RunningCluster, partitionId: number): Promise<void> {
  const { lastEntry } = await cluster.logOf(0, partitionId);
  const firstEntry = async () => {
    for (const nodeId of cluster.ports.keys()) {
      const management = new ManagementCalls(cluster.broker(nodeId).managementAddress);
      expect(await management.post('/actuator/partitions/takeSnapshot')).toMatchObject({ status: 200 });
    }
    return (await cluster.logOf(0, partitionId)).firstEntry;
  };
  await expect
    .poll(firstEntry, { interval: 500, timeout: 40_000 })
    .toBeGreaterThan(Math.max(1, lastEntry - NEWEST_ENTRIES));
}
