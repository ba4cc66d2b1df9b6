/**
 * Stores what a new installation's configuration takes over: the mark of its restore (ADR 76), and the routing of partitions that
 * were added after the first start, so that messages keep theirs (ADR 165).
 */
import { ConfigurationFile } from '@grevy/broker';
import type { Routing } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { initialConfiguration, type ConfigurationStore, type Restore } from '@grevy/scaling';
import { RESTORE_ROUTING_RETRY_MS } from '../limits.js';

export interface CarriedConfiguration {
  readonly routing: Routing | undefined;
  readonly restore: Restore | undefined;
}

export function newRestore(isCopy = false): Restore {
  return { id: crypto.randomUUID(), isCopy, isIsolated: true, restoredAt: SYSTEM_RUNTIME.now() };
}

export async function restoreConfigurationOfBroker(
  dataDirectory: string,
  clusterId: string,
  partitionsCount: number,
  carried: CarriedConfiguration,
): Promise<void> {
  const dimensions = { clusterSize: 1, partitionsCount, replicationFactor: 1 };
  const file = await ConfigurationFile.open(dataDirectory, initialConfiguration(clusterId, dimensions));
  await storeCarried(file, carried);
}

/** Every broker calls it. One of them writes, and all have the result in their data directory afterwards. */
export async function restoreConfigurationOfCluster(
  store: ConfigurationStore,
  carried: CarriedConfiguration,
  report: (text: string) => void,
  stopped?: AbortSignal,
): Promise<void> {
  if (carried.routing === undefined && carried.restore === undefined) return;
  for (;;) {
    stopped?.throwIfAborted();
    try {
      if (await storeCarried(store, carried)) return;
    } catch (error) {
      report(`Waiting for the cluster to store its configuration: ${String(error)}`);
      await new Promise<void>((resolve) => SYSTEM_RUNTIME.after(RESTORE_ROUTING_RETRY_MS, resolve));
    }
  }
}

async function storeCarried(store: ConfigurationStore, carried: CarriedConfiguration): Promise<boolean> {
  const current = await store.read();
  const { routing = current.routing, restore = current.restore } = carried;
  // Each broker proposes an ID of its own, and the first one counts.
  const isStored =
    current.routing.messagePartitionCount === routing.messagePartitionCount &&
    current.restore?.isCopy === restore?.isCopy;
  return isStored || store.write({ ...current, version: current.version + 1, routing, restore });
}
