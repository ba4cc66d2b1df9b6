// The last release is upgraded to this version while clients work: three brokers one by one, and a single broker in place.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { releasedServer } from '../clients/toolchains.js';
import { ManagementCalls } from '../operations/management-calls.js';
import { startServer, type RunningServer } from '../running-server.js';
import { GatewayCalls } from '../support/gateway-calls.js';
import { CheckedDeliveries } from './checked-deliveries.js';
import { LISTENER, untilAllKnow } from './checked-processes.js';
import { exportedNotes, notingExporter } from './exported-notes.js';
import { CLUSTER_ENVIRONMENT, freePorts, NATS_SERVER, RunningCluster } from './running-cluster.js';

const RELEASE = await releasedServer();
const PARTITIONS = 3;
const WORK_MS = 2000;
/** The release sends a signal again, and delivers it twice, after 20 s without a response at the latest. */
const LATENESS_MS = 22_000;

async function deployListener({ address }: RunningServer): Promise<void> {
  const calls = new GatewayCalls(address);
  await calls.call('DeployResource', { resources: [{ name: 'listener.bpmn', content: LISTENER }] });
  await untilAllKnow(calls, 'listener', PARTITIONS);
  calls.close();
}

const managementOf = ({ managementAddress }: RunningServer) => new ManagementCalls(managementAddress);

describe.skipIf(RELEASE === undefined || NATS_SERVER === undefined)(
  'an upgrade from the last release',
  () => {
    test('of three brokers loses nothing, and a late partition gets every signal once afterwards', async () => {
      const exported = (nodeId: number, directory: string) => join(directory, `exported-${nodeId}.jsonl`);
      const cluster = await RunningCluster.start({
        size: 3,
        partitionsCount: PARTITIONS,
        firstEntry: RELEASE,
        envOf: (nodeId, directory) => notingExporter(exported(nodeId, directory)),
      });
      onTestFinished(() => cluster.destroy());
      const [port] = await freePorts(1);
      const environment = { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
      const gateway = await startServer(
        ['--contact-points', cluster.contactPoints],
        environment,
        'gateway',
        RELEASE,
      );
      onTestFinished(async () => void (await gateway.stop()));
      await deployListener(gateway);
      const deliveries = new CheckedDeliveries(gateway.address, PARTITIONS);
      await deliveries.start();
      const nodeIds = [...cluster.ports.keys()];

      for (const nodeId of nodeIds) {
        expect(await cluster.stopBroker(nodeId)).toBe(0);
        await cluster.startBroker(nodeId);
        // The upgraded broker leads again, and the others have to read what it writes.
        await managementOf(cluster.broker(nodeId)).post('/actuator/rebalance');
        await delay(WORK_MS);
        for (const each of nodeIds)
          expect(cluster.broker(each).output()).not.toMatch(/newer version|unknown table/);
      }
      deliveries.tolerateDuplicatesSoFar();
      const late = managementOf(cluster.broker(1));
      await late.post('/actuator/partitions/pauseProcessing');
      await delay(LATENESS_MS);
      await late.post('/actuator/partitions/resumeProcessing');

      await deliveries.end(() => exportedNotes(nodeIds.map((nodeId) => exported(nodeId, cluster.directory))));
    }, 300_000);

    test('of a single broker with three partitions delivers what was under way when it was killed', async () => {
      const directory = await mkdtemp(join(tmpdir(), 'grevy-upgrade-'));
      onTestFinished(() => rm(directory, { recursive: true, force: true }));
      const exported = join(directory, 'exported.jsonl');
      const [port] = await freePorts(1);
      const args = ['--data', join(directory, 'data'), '--port', String(port)];
      const environment = {
        ...notingExporter(exported),
        ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS),
      };
      const released = await startServer(args, environment, 'start', RELEASE);
      onTestFinished(async () => void (await released.stop()));
      await deployListener(released);
      const deliveries = new CheckedDeliveries(released.address, PARTITIONS);
      await deliveries.start();
      await delay(WORK_MS);

      // Commands from other partitions stay on the logs, unprocessed.
      await managementOf(released).post('/actuator/partitions/pauseProcessing');
      await delay(WORK_MS);
      await released.stop('SIGKILL');
      const upgraded = await startServer(args, environment);
      onTestFinished(async () => void (await upgraded.stop()));
      deliveries.tolerateDuplicatesSoFar();
      await managementOf(upgraded).post('/actuator/partitions/resumeProcessing');
      await delay(WORK_MS);

      await deliveries.end(() => exportedNotes([exported]));
    }, 180_000);
  },
);
