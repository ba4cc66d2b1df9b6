/** Chooses the ports of the cluster demo. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { reservePort } from '@grevy/cluster/reserved-port';
import { CommandFailure } from '../../terminal/failure.js';
import { DEMO_HOST, type DemoPorts } from '../demo-server.js';
import type { GatewayPorts, NodePorts } from './demo-settings.js';

export const USUAL_PORTS: GatewayPorts = { port: 26500, restPort: 8080 };

/** Returns a port that stays reserved until this process ends, so that a killed server finds it free when it comes back. */
async function anyPort(): Promise<number> {
  return (await reservePort()).port;
}

export async function nodePorts(): Promise<NodePorts> {
  return { clusterPort: await anyPort(), managementPort: await anyPort() };
}

/**
 * Returns the ports that the user has named, or else the usual ones where they are free.
 * @throws CommandFailure if a named port is taken
 */
export async function gatewayPorts(named: DemoPorts, usual = USUAL_PORTS): Promise<GatewayPorts> {
  const choose = async (name: keyof GatewayPorts): Promise<number> => {
    const port = named[name] ?? usual[name];
    if (port !== 0 && (await isFree(port))) return port;
    if (!named[name]) return anyPort();
    throw new CommandFailure(
      `Cannot listen on ${DEMO_HOST}:${port}.\nWithout --port and --rest-port, the demo finds free ports.`,
    );
  };
  return { port: await choose('port'), restPort: await choose('restPort') };
}

export async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    await once(server.listen(port, DEMO_HOST), 'listening');
    return true;
  } catch {
    return false;
  } finally {
    server.close();
  }
}
