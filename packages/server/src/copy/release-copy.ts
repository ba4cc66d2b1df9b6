/**
 * Releases a test copy of an installation for production use. Until then, the restored copy has no effects outside its data
 * directories. Each broker switches to normal operation at its next start (ADR 76).
 */
import type { BrokerRequests } from '@grevy/cluster';
import { ReadModelUnavailableError } from '@grevy/read-model';
import type { ConfigurationStore } from '@grevy/scaling';
import { callBroker } from '../cluster/call-broker.js';

/**
 * Releases a restored copy. A repeated release changes nothing.
 * @throws if the configuration store is unreachable
 */
export async function releaseCopy(store: ConfigurationStore | undefined): Promise<void> {
  if (store === undefined) throw new Error('This broker cannot store the cluster configuration.');
  for (;;) {
    const current = await store.read();
    if (current.restore?.isCopy !== true) return;
    const restore = { ...current.restore, isCopy: false };
    if (await store.write({ ...current, version: current.version + 1, restore })) return;
  }
}

/**
 * Releases a restored copy for normal operation. A standalone gateway calls this, and the request is forwarded to a broker, which
 * changes the cluster configuration.
 */
export async function releaseCopyOfCluster(requests: BrokerRequests): Promise<void> {
  const nodeId = requests.partitions?.flatMap(({ nodeIds }) => nodeIds)[0];
  if (nodeId === undefined) throw new ReadModelUnavailableError('No broker is reachable.');
  await callBroker(requests, nodeId, { kind: 'release-copy' });
}
