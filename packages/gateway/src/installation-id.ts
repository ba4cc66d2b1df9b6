/** Lets a client find out whether a gRPC address and a REST address lead to the same installation. */
import { createHash } from 'node:crypto';
import type { ClusterTopology } from '@grevy/protocol';

/**
 * Returns an ID that is the same on all gateways of an installation. It distinguishes single brokers from each other, and a
 * cluster from its restored copy. Unrelated clusters may share it, so compare their names and broker addresses too.
 */
export function installationIdOf(topology: ClusterTopology | undefined): string {
  const parts = [topology?.singleBrokerId, topology?.restoreId, topology?.isCopy];
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64url');
}
