// A gateway without a broker keeps several cores busy in the same way.
import { expect, it } from 'vitest';
import { eventually } from '../client/eventually.js';
import { deployWork, startWork } from '../client/work-process.js';
import { CLUSTER_ENVIRONMENT, freePorts, NATS_SERVER, RunningCluster } from '../cluster/running-cluster.js';
import { startServer } from '../running-server.js';
import { ManagementCalls } from '../operations/management-calls.js';
import { connect } from './several-gateways.js';

it.skipIf(NATS_SERVER === undefined)(
  'serves every connection, and counts the calls of all of them',
  { timeout: 90_000 },
  async () => {
    const cluster = await RunningCluster.start({
      size: 1,
      partitionsCount: 1,
      env: { ZEEBE_BROKER_GATEWAY_ENABLE: 'false' },
    });
    const [port] = await freePorts(1);
    const gateway = await startServer(
      ['--contact-points', cluster.contactPoints],
      { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port), GREVY_GATEWAY_PROCESSES: '2' },
      'gateway',
    );
    const clients = await connect(gateway, 4);
    const [first] = clients;
    if (first === undefined) throw new Error('There is no client.');
    await deployWork(first, 'alone');
    const done = new Set<string>();
    for (const client of clients) {
      client.openWorker({
        type: 'alone',
        stream: true,
        autoComplete: true,
        handler: async ({ processInstanceKey }) => void done.add(processInstanceKey),
      });
    }

    const started = (await Promise.all(clients.map((client) => startWork(client, 'alone', 5)))).flat();
    await eventually('all are done', () => started.every((key) => done.has(key)));

    const management = new ManagementCalls(gateway.managementAddress);
    const labels = { grpc_method: 'CreateProcessInstance', grpc_code: 'OK' };
    expect(await management.metric('grpc_server_handled_total', labels)).toBe(started.length);
    await Promise.all(clients.map((client) => client.close()));
    expect(await gateway.stop()).toBe(0);
    await cluster.destroy();
  },
);
