/** Starts the brokers and the standalone gateway of the cluster demo. */
import { randomBytes } from 'node:crypto';
import { DEMO_HOST, type DemoPorts } from '../demo-server.js';
import type { DemoDirectory } from './demo-directory.js';
import { gatewayPorts, isFree, nodePorts } from './demo-ports.js';
import {
  BROKER_COUNT,
  brokerSettings,
  gatewaySettings,
  type GatewayPorts,
  type SharedSettings,
} from './demo-settings.js';
import { ServerProcess } from './server-process.js';

export interface DemoCluster extends GatewayPorts {
  readonly directory: string;
  /** The brokers, by their node IDs. */
  readonly brokers: readonly ServerProcess[];
  readonly gateway: ServerProcess;
}

/** Resolves when all servers are ready. Whatever the outcome, the servers run until the directory is ended. */
export async function startCluster(
  directory: DemoDirectory,
  natsServer: string,
  named: DemoPorts,
  stopped: AbortSignal,
): Promise<DemoCluster> {
  const brokerPorts = await Promise.all(Array.from({ length: BROKER_COUNT }, nodePorts));
  const contactPoints = brokerPorts.map(({ clusterPort }) => `${DEMO_HOST}:${clusterPort}`);
  const shared = { contactPoints, secret: randomBytes(16).toString('hex'), natsServer };
  const brokers = brokerPorts.map((ports, nodeId) => {
    const broker = new ServerProcess(nodeId, ports.managementPort, directory);
    broker.configure(brokerSettings(nodeId, ports, shared));
    return broker;
  });
  const [gateway] = await Promise.all([
    startGateway(directory, shared, named, stopped),
    ...brokers.map((broker) => broker.start(stopped)),
  ]);
  return { ...gateway, brokers, directory: directory.path };
}

async function startGateway(
  directory: DemoDirectory,
  shared: SharedSettings,
  named: DemoPorts,
  stopped: AbortSignal,
): Promise<GatewayPorts & { readonly gateway: ServerProcess }> {
  const own = await nodePorts();
  const ports = await gatewayPorts(named);
  const gateway = new ServerProcess(undefined, own.managementPort, directory);
  gateway.configure(gatewaySettings({ ...own, ...ports }, shared));
  try {
    await gateway.start(stopped);
    return { ...ports, gateway };
  } catch (error) {
    // Another program, such as a second demo, may have taken a usual port since it was found free.
    if (gateway.state !== 'down' || ((await isFree(ports.port)) && (await isFree(ports.restPort))))
      throw error;
    return startGateway(directory, shared, named, stopped);
  }
}
