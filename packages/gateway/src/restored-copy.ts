/**
 * Keeps connectors from getting jobs in a restored copy of a cluster, where they would repeat the original's external calls (ADR
 * 76).
 */
import type { Bus } from '@grevy/protocol';
import { CONNECTOR_WORKER, COPY_NOTICE } from '@grevy/protocol/restored-copy';
import { GrpcError, StatusCode } from './grpc/status.js';

/**
 * Throws a `GrpcError` if a connector asks a restored copy for jobs. Checking in the gateway also stops connectors that run
 * elsewhere.
 */
export function refuseConnectorsOfCopy(worker: string, bus: Pick<Bus, 'topology'>): void {
  if (worker !== CONNECTOR_WORKER) return;
  const topology = bus.topology();
  // Without a topology, the gateway cannot rule out that the cluster is a copy restored from a backup, so it rejects the request.
  if (topology === undefined) throw new GrpcError(StatusCode.UNAVAILABLE, 'No broker is reachable.');
  if (topology.isCopy === true) throw new GrpcError(StatusCode.FAILED_PRECONDITION, COPY_NOTICE);
}
