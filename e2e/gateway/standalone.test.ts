// A gateway without a broker keeps several cores busy in the same way.
import { expect, it } from 'vitest';
import { until } from '@grevy/test-support/waiting/until';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { startServer } from '@grevy/test-support/server/running-server';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { connect } from '@grevy/test-support/server/several-gateways';

it.skipIf(NATS_SERVER === undefined)(
  'serves every connection, and counts the calls of all of them',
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
    await until(() => started.every((key) => done.has(key)), 'all are done');

    const management = new ManagementCalls(gateway.managementAddress);
    const labels = { grpc_method: 'CreateProcessInstance', grpc_code: 'OK' };
    expect(await management.metric('grpc_server_handled_total', labels)).toBe(started.length);
    await Promise.all(clients.map((client) => client.close()));
    expect(await gateway.stop()).toBe(0);
    await cluster.destroy();
  },
);
