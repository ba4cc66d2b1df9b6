// Six brokers with 24 partitions serve polling and streaming workers through a kill and a rolling restart.
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { DriverProcess } from '@grevy/test-support/clients/driver-process';
import { javaDriver } from '@grevy/test-support/clients/toolchains';
import { deployWork } from '@grevy/test-support/clients/work-process';
import { freePorts, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { send } from '@grevy/test-support/rest/rest-calls';
import { expect, onTestFinished, test } from 'vitest';

const BROKERS = 6;
const PARTITIONS = 24;
const BUSY_TYPES = ['java', 'polling', 'streaming'];
const IDLE_TYPES = Array.from({ length: 20 }, (_, index) => `idle${index}`);
const EVENTUALLY = { timeout: 120_000, interval: 1000 };
const LEASE_MS = 20_000;

test.runIf(process.env['GREVY_RELEASE_TEST'] === 'true')(
  'every acknowledged instance is completed',
  { timeout: 900_000 },
  async () => {
    const java = await javaDriver('8.5.25', true);
    const gatewayPorts = await freePorts(BROKERS);
    const cluster = await RunningCluster.start({
      size: BROKERS,
      partitionsCount: PARTITIONS,
      gatewayPorts,
      env: { ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '3', GREVY_BROKER_PARTITIONTHREADS: '0' },
    });
    onTestFinished(() => cluster.destroy());
    const clients = cluster.running.map(
      (nodeId) => new GrevyClient({ address: cluster.broker(nodeId).address }),
    );
    onTestFinished(async () => void (await Promise.all(clients.map((client) => client.close()))));
    for (const type of BUSY_TYPES)
      await expect.poll(() => deployWork(clients[0], type), EVENTUALLY).toBeUndefined();
    const driver = await DriverProcess.start(java, cluster.broker(1).address);
    onTestFinished(() => driver.kill());
    await driver.openWorker({
      type: 'java',
      name: 'java',
      outcome: { complete: {} },
      stream: false,
      timeoutMs: LEASE_MS,
    });
    const worker = {
      autoComplete: true,
      timeoutMs: LEASE_MS,
      handler: () => undefined,
      onError: () => undefined,
    };
    for (const client of clients)
      for (const type of ['polling', 'streaming', ...IDLE_TYPES])
        client.openWorker({ ...worker, type, stream: type === 'streaming' });

    const acknowledged: string[] = [];
    let isStarting = true;
    onTestFinished(() => void (isStarting = false));
    const starting = BUSY_TYPES.map(async (bpmnProcessId) => {
      for (let turn = 0; isStarting; turn += 1) {
        const client = clients[cluster.running[turn % cluster.running.length]];
        // A start that meets the kill may fail.
        const started = await client.createProcessInstance({ bpmnProcessId }).catch(() => undefined);
        if (started !== undefined) acknowledged.push(started.processInstanceKey);
        await sleep(500);
      }
    });
    const expectCompleted = async () => {
      const filter = { state: 'COMPLETED', processInstanceKey: { $in: [...acknowledged] } };
      const search = () => send(cluster.broker(0), 'POST', '/process-instances/search', { body: { filter } });
      const totalItems = acknowledged.length;
      await expect.poll(async () => (await search()).body.page, EVENTUALLY).toMatchObject({ totalItems });
    };
    const expectProgress = async () => {
      await expect
        .poll(() => acknowledged.length, EVENTUALLY)
        .toBeGreaterThan(acknowledged.length + PARTITIONS);
      await expectCompleted();
    };

    await expectProgress();
    await cluster.kill(3, { withServer: true });
    await expectProgress();
    await cluster.startBroker(3);
    for (const nodeId of gatewayPorts.keys()) {
      expect(await cluster.stopBroker(nodeId)).toBe(0);
      await cluster.startBroker(nodeId);
      await expectProgress();
    }
    isStarting = false;
    await Promise.all(starting);
    await expectCompleted();
  },
);
