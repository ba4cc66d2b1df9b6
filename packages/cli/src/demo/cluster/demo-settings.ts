/** The settings files of the cluster demo. They are ordinary ones, so that a reader can copy them and go on from there. */
import { DEMO_HOST } from '../demo-server.js';

export const BROKER_COUNT = 3;

export interface SharedSettings {
  readonly contactPoints: readonly string[];
  readonly secret: string;
  readonly natsServer: string;
}

export interface NodePorts {
  readonly clusterPort: number;
  readonly managementPort: number;
}

export interface GatewayPorts {
  readonly port: number;
  readonly restPort: number;
}

export function brokerSettings(nodeId: number, ports: NodePorts, shared: SharedSettings): string {
  return `# grevy start --config broker-${nodeId}.yaml
zeebe:
  broker:
    cluster:
      nodeId: ${nodeId}
      clusterSize: ${BROKER_COUNT}
      partitionsCount: ${BROKER_COUNT}
      replicationFactor: ${BROKER_COUNT}
      initialContactPoints: [${shared.contactPoints.join(', ')}]
    network:
      host: ${DEMO_HOST}
      internalApi:
        port: ${ports.clusterPort}
    data:
      directory: broker-${nodeId}
    # Clients use the standalone gateway, which stays up when a broker is killed.
    gateway:
      enable: false
${commonSettings(ports, shared)}
  # The exporter writes the records of the partitions that this broker leads.
  records:
    file: records-${nodeId}.jsonl
`;
}

export function gatewaySettings(ports: NodePorts & GatewayPorts, shared: SharedSettings): string {
  return `# grevy gateway --config gateway.yaml
zeebe:
  gateway:
    network:
      host: ${DEMO_HOST}
      port: ${ports.port}
    cluster:
      host: ${DEMO_HOST}
      port: ${ports.clusterPort}
      initialContactPoints: [${shared.contactPoints.join(', ')}]
${commonSettings(ports, shared)}
  rest:
    host: ${DEMO_HOST}
    port: ${ports.restPort}
  gateway:
    processes: 1
`;
}

/** Returns the settings that all servers have. The text ends inside the section `grevy`, which the caller continues. */
function commonSettings({ managementPort }: NodePorts, { secret, natsServer }: SharedSettings): string {
  return `management:
  server:
    address: ${DEMO_HOST}
    port: ${managementPort}
grevy:
  cluster:
    secret: '${secret}'
  nats:
    server: ${JSON.stringify(natsServer)}`;
}
