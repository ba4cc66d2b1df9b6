// Releases are upgraded to this version while clients work: three brokers one by one, of which one is rolled back on the way
// (ADR 186), and a single broker in place.
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { connect } from '../../packages/read-model/src/storage/sqlite.js';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { CheckedDeliveries } from '@grevy/test-support/cluster/checked-deliveries';
import { LISTENER, untilAllKnow } from '@grevy/test-support/cluster/checked-processes';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { useFeatures } from './used-features.js';
import {
  CLUSTER_ENVIRONMENT,
  freePorts,
  NATS_SERVER,
  RunningCluster,
} from '@grevy/test-support/cluster/running-cluster';
import { topologyOf } from '@grevy/test-support/cluster/seen-topology';

const RELEASE = await releasedServer('194e4764');
const ROLLBACK_RELEASE = await releasedServer('6cc835fd');
const PARTITIONS = 3;
const EVENTUALLY = { timeout: 60_000, interval: 250 };
/** What a broker logs when it meets data that it cannot read. */
const UNREADABLE = /newer version|unknown (table|value type|intent)/i;
const WORK_MS = 2000;
const LIGHT_LOAD_PAUSE_MS = 600;
/** The release sends a signal again, and delivers it twice, after 20 s without a response at the latest. */
const LATENESS_MS = 22_000;

async function deployListener({ address }: RunningServer): Promise<void> {
  const calls = new GatewayCalls(address);
  await calls.call('DeployResource', { resources: [{ name: 'listener.bpmn', content: LISTENER }] });
  await untilAllKnow(calls, 'listener', PARTITIONS);
  calls.close();
}

const managementOf = ({ managementAddress }: RunningServer) => new ManagementCalls(managementAddress);

/** A cluster of a release with a standalone gateway, through which messages and signals are sent from now on. */
async function clusterUnderLoad(release: string | undefined, pauseMs?: number) {
  const exported = (nodeId: number, directory: string) => join(directory, `exported-${nodeId}.jsonl`);
  const cluster = await RunningCluster.start({
    size: 3,
    partitionsCount: PARTITIONS,
    firstEntry: release,
    env: { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' },
    envOf: (nodeId, directory) => notingExporter(exported(nodeId, directory)),
  });
  onTestFinished(() => cluster.destroy());
  const [port] = await freePorts(1);
  const environment = { ...CLUSTER_ENVIRONMENT, ZEEBE_GATEWAY_CLUSTER_PORT: String(port) };
  const gateway = await startServer(
    ['--contact-points', cluster.contactPoints],
    environment,
    'gateway',
    release,
  );
  onTestFinished(async () => void (await gateway.stop()));
  await deployListener(gateway);
  const deliveries = new CheckedDeliveries(gateway.address, PARTITIONS, pauseMs);
  await deliveries.start();
  const notes = () =>
    exportedNotes([...cluster.ports.keys()].map((nodeId) => exported(nodeId, cluster.directory)));
  return { cluster, gateway, deliveries, notes };
}

/** Restarts a broker as this version or as a release. It leads again, and the others have to read what it writes. */
async function restart(
  cluster: RunningCluster,
  nodeId: number,
  release?: string,
  meanwhile?: () => Promise<void>,
) {
  expect(await cluster.stopBroker(nodeId)).toBe(0);
  await meanwhile?.();
  const broker = await cluster.startBroker(nodeId, release);
  const calls = new GatewayCalls(broker.address);
  const leader = async () => {
    await managementOf(broker).post('/actuator/rebalance');
    return (await topologyOf(calls)).leaders.get(nodeId + 1);
  };
  await expect.poll(leader, { ...EVENTUALLY, interval: 1000 }).toBe(nodeId);
  calls.close();
  return broker;
}

function expectAllReadable(cluster: RunningCluster): void {
  for (const nodeId of cluster.running) expect(cluster.broker(nodeId).output()).not.toMatch(UNREADABLE);
}

const readModelsOf = (cluster: RunningCluster, nodeId: number) =>
  join(cluster.directory, String(nodeId), 'read-model');

/** The ended instances in a broker's own files, whoever would answer a search. */
function endedInstancesOn(cluster: RunningCluster, nodeId: number): number {
  let count = 0;
  for (let partitionId = 1; partitionId <= PARTITIONS; partitionId += 1) {
    const database = connect(join(readModelsOf(cluster, nodeId), String(partitionId), 'read-model.db'), true);
    count += Number(
      database.prepare('SELECT count(*) AS n FROM processInstances WHERE state > 0').get()?.['n'],
    );
    database.close();
  }
  return count;
}

describe.skipIf(ROLLBACK_RELEASE === undefined || NATS_SERVER === undefined)(
  'an upgrade from 6cc835fd',
  () => {
    test('lets a broker be rolled back with its history, until the last one is upgraded', async () => {
      const { cluster, deliveries, notes } = await clusterUnderLoad(ROLLBACK_RELEASE, LIGHT_LOAD_PAUSE_MS);
      let ended = await useFeatures(cluster.broker(0), 'before');
      await restart(cluster, 1);
      // It leads partition 1, which also has the deployments and the identity data.
      ended += await useFeatures(await restart(cluster, 0), 'upgraded');
      await expect.poll(() => endedInstancesOn(cluster, 0), EVENTUALLY).toBe(ended);
      expectAllReadable(cluster);

      // A broker takes a checkpoint when it stops, so the release has to read that too.
      const rolledBack = await restart(cluster, 0, ROLLBACK_RELEASE);

      expect(endedInstancesOn(cluster, 0)).toBe(ended);
      // Each broker has announced the new feature level by now, but never all at the same time.
      await restart(cluster, 2);
      ended += await useFeatures(rolledBack, 'rolled-back');
      await expect.poll(() => endedInstancesOn(cluster, 0), EVENTUALLY).toBe(ended);
      await expect
        .poll(async () => (await managementOf(rolledBack).get('/health')).status, EVENTUALLY)
        .toBe(204);
      expectAllReadable(cluster);

      const upgraded = await restart(cluster, 0);

      ended += await useFeatures(upgraded, 'after');
      for (const nodeId of cluster.running) {
        await expect.poll(() => endedInstancesOn(cluster, nodeId), EVENTUALLY).toBe(ended);
      }
      expect(rolledBack.output() + upgraded.output()).not.toMatch(
        /has missed records|was fetched|is incomplete|damaged/,
      );
      await deliveries.end(notes);
      expectAllReadable(cluster);
    }, 400_000);
  },
);

describe.skipIf(RELEASE === undefined || NATS_SERVER === undefined)('an upgrade from 194e4764', () => {
  test('of three brokers loses nothing, and a late partition gets every signal once afterwards', async () => {
    const { cluster, gateway, deliveries, notes } = await clusterUnderLoad(RELEASE);
    const calls = new GatewayCalls(gateway.address);
    onTestFinished(() => calls.close());
    for (let count = 0; count < PARTITIONS; count += 1) {
      const request = { bpmnProcessId: 'listener', version: -1, variables: '{"id":"cancelled"}' };
      const { processInstanceKey } = await calls.call('CreateProcessInstance', request);
      await calls.call('CancelProcessInstance', { processInstanceKey });
    }
    await restart(cluster, 0);

    // The steps of the guide: this release cannot open the migrated read model, and fetches one from a broker that it can.
    const readModels = readModelsOf(cluster, 0);
    const rolledBack = await restart(cluster, 0, RELEASE, () => rename(readModels, `${readModels}-upgraded`));
    await expect.poll(() => endedInstancesOn(cluster, 0), EVENTUALLY).toBe(PARTITIONS);
    expect(rolledBack.output().match(/was fetched from another broker/g)).toHaveLength(PARTITIONS);

    for (const nodeId of cluster.ports.keys()) {
      await restart(cluster, nodeId);
      await delay(WORK_MS);
      expectAllReadable(cluster);
    }
    deliveries.tolerateDuplicatesSoFar();
    const late = managementOf(cluster.broker(1));
    await late.post('/actuator/partitions/pauseProcessing');
    await delay(LATENESS_MS);
    await late.post('/actuator/partitions/resumeProcessing');

    await deliveries.end(notes);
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
});
