// History survives backups between a single broker and a cluster, and replicas fetch it from each other.
import { cp, mkdtemp, open, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { leaderOf, topologyOf } from '@grevy/test-support/cluster/seen-topology';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';

const PARTITIONS = [1, 2];
const ENDED = 200;
const FETCHED = 'was fetched from another broker';
const SLOW = { timeout: 60_000, interval: 300 };

let directory: string;
let env: Record<string, string>;
let cluster: RunningCluster;
/** Keys of the instances that still run. */
let running: string[];

async function withCalls<Result>(server: RunningServer, work: (calls: GatewayCalls) => Promise<Result>) {
  const calls = new GatewayCalls(server.address);
  try {
    return await work(calls);
  } finally {
    calls.close();
  }
}

const cancel = (server: RunningServer, keys: readonly string[]) =>
  withCalls(server, async (calls) => {
    for (const processInstanceKey of keys) await calls.call('CancelProcessInstance', { processInstanceKey });
  });

/** The number of instances, or the status of a search that has failed. */
async function count(server: RunningServer, filter: object) {
  const { status, body } = await send(server, 'POST', '/process-instances/search', {
    body: { filter, page: { limit: 1 } },
  });
  return status === 200 ? body.page.totalItems : { status };
}

const cancelled = (server: RunningServer) => count(server, { state: 'TERMINATED', isOutcomeUnknown: false });

async function backUp(server: RunningServer, backupId: number) {
  const management = new ManagementCalls(server.managementAddress);
  await management.post('/actuator/backups', { backupId });
  const backup = async () => (await management.get(`/actuator/backups/${backupId}`)).body;
  await expect.poll(backup, SLOW).toMatchObject({ state: 'COMPLETED' });
}

/** Those that report missing history, or the status of a request that has failed. */
async function brokersWithGap({ managementAddress }: RunningServer) {
  const { status, body } = await new ManagementCalls(managementAddress).get('/actuator/history');
  return status === 200
    ? [...new Set(body.missingHistory.map(({ brokerId }) => brokerId))].sort()
    : { status };
}

const readModelOf = (nodeId: number) => join(cluster.directory, String(nodeId), 'read-model');

/** Stops a broker, puts older read models in the place of its own, and starts it. */
async function restartWith(nodeId: number, readModels: string) {
  await cluster.stopBroker(nodeId);
  await rm(readModelOf(nodeId), { recursive: true });
  await cp(readModels, readModelOf(nodeId), { recursive: true });
  return cluster.startBroker(nodeId);
}

// Each test goes on with what the one before has left.
describe.skipIf(NATS_SERVER === undefined)('history whose records have been compacted', () => {
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-history-'));
    env = {
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS.length),
      ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB',
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    };
  });
  afterAll(async () => {
    await cluster?.destroy();
    await rm(directory, { recursive: true, force: true, maxRetries: 3 });
  });

  it('comes back in a cluster from the backup of a single broker', async () => {
    const server = await startServer(['--data', join(directory, 'single')], env);
    running = await withCalls(server, async (calls) => {
      await calls.call('DeployResource', {
        resources: [{ name: 'o.bpmn', content: Buffer.from(chargeProcess('orders')) }],
      });
      const request = { bpmnProcessId: 'orders', version: -1, variables: `{"a":"${'x'.repeat(27_000)}"}` };
      const keys = [];
      while (keys.length < ENDED + 8)
        keys.push((await calls.callOnceDeployed('CreateProcessInstance', request)).processInstanceKey);
      return keys;
    });
    await cancel(server, running.splice(0, ENDED));
    await expect.poll(() => cancelled(server), SLOW).toBe(ENDED);
    const segments = async () => {
      await new ManagementCalls(server.managementAddress).post('/actuator/partitions/takeSnapshot');
      return readdir(join(directory, 'single', 'partitions', '1', 'log'));
    };
    await expect.poll(segments, SLOW).not.toContain('segment-0000000001.log');
    await backUp(server, 1);
    await server.stop();

    cluster = await RunningCluster.restore({ size: 3, partitionsCount: PARTITIONS.length, env }, 1);

    await expect.poll(() => cancelled(cluster.broker(0)), SLOW).toBe(ENDED);
    expect(await count(cluster.broker(1), {})).toBe(ENDED + 8);
    expect(cluster.broker(0).output()).not.toContain('has missed records');
  });

  it('is fetched from another replica by one that has a gap', async () => {
    await cluster.stopBroker(2);
    await cp(readModelOf(2), join(directory, 'older'), { recursive: true });
    await cluster.startBroker(2);
    await cancel(cluster.broker(2), running.splice(0, 4));
    // The newest entries of a log are not compacted. Each signal adds some to every partition.
    await withCalls(cluster.broker(2), async (calls) => {
      for (let sent = 0; sent < 30; sent += 1) await calls.call('BroadcastSignal', { signalName: 'unheard' });
    });
    for (const partitionId of PARTITIONS) await shortenLog(cluster, partitionId);

    const broker = await restartWith(2, join(directory, 'older'));

    await expect.poll(() => broker.output()).toContain(FETCHED);
    await expect.poll(() => cancelled(broker), SLOW).toBe(ENDED + 4);
  });

  it('is fetched by a leader whose file is damaged, while other replicas answer', async () => {
    const leader = leaderOf(await withCalls(cluster.broker(0), topologyOf), 1);
    const broker = cluster.broker(leader);
    const fetchesBefore = broker.output().split(FETCHED).length;
    const file = await open(join(readModelOf(leader), '1', 'read-model.db'), 'r+');
    await file.write(Buffer.alloc((await file.stat()).size - 4_096, 'x'), 0, undefined, 4_096);
    await file.close();

    const variables = await send(broker, 'POST', '/variables/search', { body: {} });

    expect(variables).toMatchObject({ status: 200, body: { page: { totalItems: ENDED + 8 } } });
    await expect.poll(() => broker.output().split(FETCHED).length, SLOW).toBe(fetchesBefore + 1);
    expect(await cancelled(broker)).toBe(ENDED + 4);
  });

  it('comes back on a single broker from the backup of the cluster', async () => {
    await backUp(cluster.broker(0), 2);
    const data = join(directory, 'restored');
    expect(await run('grevy', ['restore', '--backup-id', '2', '--data', data], { env })).toMatchObject({
      exitCode: 0,
    });

    const server = await startServer(['--data', data], env);
    try {
      await cancel(server, running.slice(0, 2));
      await expect.poll(() => cancelled(server), SLOW).toBe(ENDED + 6);
    } finally {
      await server.stop();
    }
  });

  it('has unknown outcomes when every replica has the same gap', async () => {
    const nodeIds = cluster.running;
    await Promise.all(nodeIds.map((nodeId) => cluster.stopBroker(nodeId)));
    for (const nodeId of nodeIds) {
      await rm(readModelOf(nodeId), { recursive: true });
      await cp(join(directory, 'older'), readModelOf(nodeId), { recursive: true });
    }

    const [broker] = await Promise.all(nodeIds.map((nodeId) => cluster.startBroker(nodeId)));

    await expect.poll(() => count(broker, { isOutcomeUnknown: true }), SLOW).toBe(4);
    expect(await count(broker, { state: 'COMPLETED' })).toBe(0);
    expect(await count(broker, { state: 'ACTIVE' })).toBe(4);
    await expect.poll(() => broker.output(), SLOW).toMatch(/is incomplete between .*grevy history restore/);
    await expect.poll(() => brokersWithGap(broker), SLOW).toEqual(nodeIds);
    expect((await send(broker, 'GET', '/grevy/health')).body.missingHistory).toHaveLength(PARTITIONS.length);
  });

  it('is restored from a backup on one broker, from which the others fetch it', async () => {
    await cluster.stopBroker(1);

    const restored = await cluster.run(1, ['history', 'restore']);
    const broker = await cluster.startBroker(1);

    expect(restored).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('No history is missing'),
    });
    await expect.poll(() => brokersWithGap(broker), SLOW).toEqual([]);
    await expect.poll(() => cancelled(broker), SLOW).toBe(ENDED + 4);
    expect(await count(broker, { state: 'ACTIVE' })).toBe(4);
  });
});
