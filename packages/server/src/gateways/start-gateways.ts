/** Starts the gateway of a server: in its own thread, or as several processes on one port. */
import { startGateway } from '@grevy/gateway';
import { createReaderThread } from '@grevy/gateway/reader-thread';
import type { GatewaysOptions, RunningGateways } from './running-gateways.js';

/**
 * Starts the gateways of a server.
 * @param processes the total number of gateway processes, including this one
 * @throws Error if the address cannot be bound
 */
export async function startGateways(options: GatewaysOptions, processes: number): Promise<RunningGateways> {
  if (processes > 1)
    return (await import('./gateway-processes.js')).startGatewayProcesses(options, processes);
  const gateway = await startGateway({ ...options, isPartOfServer: true, createReaderThread });
  return { ...gateway, metrics: () => Promise.resolve([]), logLevelsChanged: () => undefined };
}
