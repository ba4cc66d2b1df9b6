/**
 * Stores the cluster configuration of a restored installation. It has the ID of the restore (ADR 76). If partitions were added
 * after the first start, it also has their routing, so that messages still go to the same partitions (ADR 165).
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

/**
 * Stores the cluster configuration from a backup in the restored cluster. Every broker calls this, but only one writes the
 * configuration. Afterwards each broker has it in its data directory.
 */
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
  // The restore ID is not compared, because each broker proposes its own and the first stored one wins.
  const isStored =
    current.routing.messagePartitionCount === routing.messagePartitionCount &&
    current.restore?.isCopy === restore?.isCopy;
  return isStored || store.write({ ...current, version: current.version + 1, routing, restore });
}
