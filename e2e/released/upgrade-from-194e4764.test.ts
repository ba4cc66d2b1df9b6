// The release before the last is upgraded while clients work: three brokers one by one, and a single broker in place.
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { startServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { CheckedDeliveries } from '@grevy/test-support/cluster/checked-deliveries';
import { exportedNotes, notingExporter } from '@grevy/test-support/cluster/exported-notes';
import { freePorts, NATS_SERVER } from '@grevy/test-support/cluster/running-cluster';
import {
  PARTITIONS,
  EVENTUALLY,
  deployListener,
  managementOf,
  clusterUnderLoad,
  restart,
  expectAllReadable,
  readModelsOf,
  endedInstancesOn,
} from './upgraded-cluster.js';

const RELEASE = await releasedServer('194e4764');
const WORK_MS = 2000;
/** The release sends a signal again, and delivers it twice, after 20 s without a response at the latest. */
const LATENESS_MS = 22_000;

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
