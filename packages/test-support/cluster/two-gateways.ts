// A broker and two standalone gateways that come back at the same addresses, for the tests of proxies.
import { expect, onTestFinished } from 'vitest';
import { CLUSTER_ENVIRONMENT, RunningCluster } from './running-cluster.js';
import { freePorts } from '../network/free-port.js';
import { ManagementCalls } from '../server/management-calls.js';
import { startServer } from '../server/running-server.js';

/** Starts the servers for the current test. @param env the settings of the gateways */
export async function startTwoGateways(env: Readonly<Record<string, string>>) {
  const cluster = await RunningCluster.start({
    size: 1,
    partitionsCount: 1,
    env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false', GREVY_READMODEL_ENABLED: 'false' },
  });
  onTestFinished(() => cluster.destroy());
  const start = async (index: number) => {
    const [grpc, rest, management, internal] = ports.slice(4 * index).map(String);
    const flags = ['--port', grpc, '--rest-port', rest, '--management-port', management];
    // Traefik takes endpoints with the same IP address for one.
    const host = `127.0.0.${index + 1}`;
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints, '--host', host, ...flags],
      { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: internal, ...env },
      'gateway',
    );
    const probe = new ManagementCalls(gateway.managementAddress);
    await expect.poll(async () => (await probe.get('/ready')).status, { timeout: 60_000 }).toBe(204);
    return gateway;
  };
  const ports = await freePorts(8);
  const gateways = await Promise.all([0, 1].map(start));
  onTestFinished(async () => void (await Promise.all(gateways.map((gateway) => gateway.stop()))));
  return {
    gateways,
    /** Stops the gateway unless it has ended, and resolves when it is ready again. */
    async restart(index: number): Promise<void> {
      expect(await gateways[index].stop('SIGTERM')).toBe(0);
      gateways[index] = await start(index);
    },
  };
}
