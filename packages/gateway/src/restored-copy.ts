/** A restored copy gives connectors no jobs, because they would repeat the calls of the original (ADR 76). */
import type { Bus } from '@grevy/protocol';
import { CONNECTOR_WORKER, COPY_NOTICE } from '@grevy/protocol/restored-copy';
import { GrpcError, StatusCode } from './grpc/status.js';

/** The gateway decides, so this also stops connectors that run elsewhere, or are of an older release. @throws GrpcError */
export function refuseConnectorsOfCopy(worker: string, bus: Pick<Bus, 'topology'>): void {
  if (worker !== CONNECTOR_WORKER) return;
  const topology = bus.topology();
  // A request that waits for the first broker could get the jobs of a copy.
  if (topology === undefined) throw new GrpcError(StatusCode.UNAVAILABLE, 'No broker is reachable.');
  if (topology.isCopy === true) throw new GrpcError(StatusCode.FAILED_PRECONDITION, COPY_NOTICE);
}
