// Deleted and expired values leave all files and new backups. GREVY_RELEASE_TEST adds the cases that wait for minutes.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { CLAIM_FILES } from '@grevy/test-support/models/claim-case';
import { taskProcess } from '@grevy/test-support/models/task-process';
import { HAS_LOOP_DEVICE, LoopDisk } from '@grevy/test-support/processes/loop-disk';
import { run } from '@grevy/test-support/processes/run-program';
import { uploaded } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import {
  deflatedMarker,
  findMarkers,
  newMarker,
  overdueStores,
  passErasureDeadline,
} from '@grevy/test-support/server/file-search';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { AcknowledgedWork, managementOf, WAIT } from './acknowledged-work.js';

const IS_RELEASE = process.env['GREVY_RELEASE_TEST'] === 'true';
/** `nats-server` deletes some files only at its next check, after up to three minutes. */
const WAIT_FOR_FILES = { timeout: 300_000, interval: 3_000 };
const WHOLE_CASE = { erased: { cases: 1, calledInstances: 1, messages: 1, documents: 1 } };

function installation() {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-erasure-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const backups = join(directory, 'backups');
  const env = {
    ZEEBE_CLOCK_CONTROLLED: 'true',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: backups,
    GREVY_READMODEL_RETENTIONOFPROCESS_EXPIRING: '1s',
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
  };
  return { directory, backups, env, data: join(directory, 'data') };
}

async function started(...args: Parameters<typeof startServer>): Promise<RunningServer> {
  const server = await startServer(...args);
  onTestFinished(() => server.stop('SIGKILL'));
  return server;
}

/** Stores markers in every store, and deletes them or lets them expire. An instance with a long variable keeps running. */
async function storeAndDelete(servers: readonly RunningServer[], directory: string) {
  const [server] = servers;
  const post = async (path: string, body: object = {}) => {
    const reply = await send(server, 'POST', path, { body });
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  };
  const [deleted, expired, document, fileName, model] = Array.from({ length: 5 }, newMarker);
  const xml = `${taskProcess('removed', [])}<!-- ${model} -->`;
  const markers = { deleted, expired, document, fileName, model, deflatedModel: deflatedMarker(xml) };
  const { deployments } = await (await deployed(server, xml)).json();
  await deployed(server, taskProcess('expiring', [['wait', 'wait']]));
  const create = async (processDefinitionId: string, value: string) => {
    const body = { processDefinitionId, variables: { short: value, long: value.repeat(500) } };
    return (await vi.waitFor(() => post('/process-instances', body), WAIT)).processInstanceKey;
  };
  await create('orders', 'stays');
  const keys = [await create('orders', deleted), await create('expiring', expired)];
  const reference = await uploaded(server, document, { fileName });
  for (const each of servers) await managementOf(each).post('/actuator/partitions/takeSnapshot');
  const foundNames = () => new Set(findMarkers(directory, markers).map((line) => line.split(' ')[0]));
  await expect.poll(foundNames, { ...WAIT, interval: 1_000 }).toEqual(new Set(Object.keys(markers)));

  for (const key of keys) await post(`/process-instances/${key}/cancellation`);
  await vi.waitFor(() => post(`/process-instances/${keys[0]}/deletion`), WAIT);
  await post(`/resources/${deployments[0].processDefinition.processDefinitionKey}/deletion`, {
    deleteHistory: true,
  });
  expect(await send(server, 'DELETE', `/documents/${reference.documentId}`)).toMatchObject({ status: 204 });
  for (const key of keys)
    await expect
      .poll(async () => (await send(server, 'GET', `/process-instances/${key}`)).status, WAIT)
      .toBe(404);
  return markers;
}

/** A finished case with a called instance, a buffered message and a document. */
async function storeCase(server: RunningServer) {
  const markers = { customer: newMarker(), payment: newMarker(), scan: newMarker() };
  const { customer, payment } = markers;
  const post = (path: string, body: object) => send(server, 'POST', path, { body });
  for (const [name, xml] of Object.entries(CLAIM_FILES)) await deployed(server, xml, name);
  const variables = { payment, scan: await uploaded(server, markers.scan) };
  await post('/messages/publication', {
    name: 'paid',
    correlationKey: customer,
    timeToLive: 1e11,
    variables,
  });
  const claim = { processDefinitionId: 'claim', businessId: customer, variables: { customer, total: 1 } };
  const { body } = await post('/process-instances', {
    ...claim,
    awaitCompletion: true,
    requestTimeout: WAIT.timeout,
  });
  const erase = async () =>
    (await post(`/grevy/process-instances/${body.processInstanceKey}/erasure`, {})).body;
  return { markers, erase };
}

async function storeAndErase(server: RunningServer) {
  const { markers, erase } = await storeCase(server);
  expect(await erase()).toMatchObject(WHOLE_CASE);
  return markers;
}

async function takeBackup(server: RunningServer): Promise<void> {
  expect(await managementOf(server).post('/actuator/backups', { backupId: 1 })).toMatchObject({
    status: 202,
  });
  const backup = async () => (await managementOf(server).get('/actuator/backups/1')).body;
  await expect.poll(backup, WAIT).toMatchObject({ state: 'COMPLETED' });
}

async function workOn(server: RunningServer): Promise<AcknowledgedWork> {
  const work = new AcknowledgedWork();
  await work.deploy(server);
  await vi.waitFor(() => work.add(server), WAIT);
  return work;
}

test('an idle broker erases its files once its exporter has the records', { timeout: 300_000 }, async () => {
  const { directory, data, backups, ...common } = installation();
  const env = { ...common.env, ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' };
  const args = ['--data', data, '--records', join(directory, 'records-{partition}.jsonl')];
  let server = await started(args, env);
  const work = await workOn(server);
  await managementOf(server).post('/actuator/exporting/pause?soft=true');
  const markers = { ...(await storeAndErase(server)), ...(await storeAndDelete([server], data)) };

  await passErasureDeadline(server);
  await expect.poll(() => overdueStores(server), WAIT).toEqual(['log', 'log', 'log']);
  await server.stop('SIGKILL');
  server = await started(args, env);
  await expect.poll(() => overdueStores(server), WAIT).toEqual(['log', 'log', 'log']);
  await managementOf(server).post('/actuator/exporting/resume');
  await expect.poll(() => overdueStores(server), WAIT).toEqual([]);

  expect(findMarkers(data, markers)).toEqual([]);
  await takeBackup(server);
  expect(findMarkers(backups, markers)).toEqual([]);
  expect(await run('grevy', ['backup', 'verify', '1'], { env })).toMatchObject({ exitCode: 0 });
  await work.expectWhole(server);
});

test.skipIf(NATS_SERVER === undefined)(
  'a cluster erases the files of all replicas',
  { timeout: 900_000 },
  async () => {
    const { backups, env } = installation();
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: IS_RELEASE ? 3 : 1, env });
    onTestFinished(() => cluster.destroy());
    const servers = [0, 1, 2].map((nodeId) => cluster.broker(nodeId));
    const work = await workOn(servers[0]);
    let markers;
    for (let round = 0; round < (IS_RELEASE ? 2 : 1); round++) {
      markers = {
        ...(await storeAndErase(servers[0])),
        ...(await storeAndDelete(servers, cluster.directory)),
      };

      await passErasureDeadline(servers[0]);
      for (const server of servers) await expect.poll(() => overdueStores(server), WAIT).toEqual([]);

      await expect.poll(() => findMarkers(cluster.directory, markers), WAIT_FOR_FILES).toEqual([]);
    }
    await takeBackup(servers[0]);
    expect(findMarkers(backups, markers)).toEqual([]);
    await work.expectWhole(servers[0]);
    for (const server of servers) expect(server.output()).not.toMatch(/damaged/);
  },
);

test.skipIf(!IS_RELEASE)(
  'what the previous release has deleted is erased in real time',
  { timeout: 900_000 },
  async () => {
    const { data, env } = installation();
    const entry = await releasedServer();
    expect(entry).toBeDefined();
    const older = await started(['--data', data], env, 'start', entry);
    const work = await workOn(older);
    const markers = await storeAndDelete([older], data);
    await older.stop();
    expect(findMarkers(data, markers)).not.toEqual([]);

    const server = await started(['--data', data], { GREVY_DATA_ERASUREDEADLINE: '1m' });

    await expect.poll(() => findMarkers(data, markers), WAIT_FOR_FILES).toEqual([]);
    await work.expectWhole(server);
  },
);

test.skipIf(!IS_RELEASE || !HAS_LOOP_DEVICE)(
  'a full disk rejects an erasure and holds up the passes, until there is space again',
  { timeout: 900_000 },
  async () => {
    const disk = new LoopDisk();
    onTestFinished(() => disk.remove());
    const [data, ballast] = ['data', 'ballast'].map((name) => join(disk.path, name));
    const server = await started(['--data', data], { GREVY_DATA_ERASUREDEADLINE: '1m' });
    const work = await workOn(server);
    const later = await storeCase(server);
    const earlier = await storeAndErase(server);

    // The command fails when it has taken all free blocks.
    spawnSync('fallocate', ['--length', '7G', ballast]);
    for (const store of ['log', 'checkpoint'])
      await expect
        .poll(() => server.output(), WAIT_FOR_FILES)
        .toContain(`'${store}' of partition 1 is held up`);
    expect(await later.erase()).toMatchObject({ status: 503, detail: expect.stringContaining('disk') });
    rmSync(ballast);

    await expect.poll(later.erase, WAIT).toMatchObject(WHOLE_CASE);
    for (const markers of [earlier, later.markers])
      await expect.poll(() => findMarkers(data, markers), WAIT_FOR_FILES).toEqual([]);
    await work.expectWhole(server);
  },
);
