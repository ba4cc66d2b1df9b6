/** Lets a client find out whether a gRPC address and a REST address lead to the same installation. */
import { createHash } from 'node:crypto';
import type { ClusterTopology } from '@grevy/protocol';

/**
 * All gateways of an installation report the same ID. It tells single brokers apart, and a cluster from its restored copy.
 * Other clusters differ only in their names and the addresses of their brokers.
 */
export function installationIdOf(topology: ClusterTopology | undefined): string {
  const parts = [topology?.singleBrokerId, topology?.restoreId, topology?.isCopy];
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64url');
}
