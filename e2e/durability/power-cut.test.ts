// A killed process leaves its writes in the page cache, so only a power cut shows whether they were synced.
// GREVY_POWER_CUTS and GREVY_CLUSTER_POWER_CUTS say how many there are. Aimed and random moments take turns.
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import {
  loseUnsyncedEntries,
  RECORDING_SYNCS,
  syncAllEntries,
} from '@grevy/test-support/processes/directory-entries';
import { HAS_LOOP_DEVICE, LoopDisk } from '@grevy/test-support/processes/loop-disk';
import { run } from '@grevy/test-support/processes/run-program';
import { send } from '@grevy/test-support/rest/rest-calls';
import { overdueStores, passErasureDeadline } from '@grevy/test-support/server/file-search';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { AcknowledgedWork, managementOf, WAIT } from './acknowledged-work.js';

const CUTS = Number(process.env['GREVY_POWER_CUTS'] ?? 9);
const CLUSTER_CUTS = Number(process.env['GREVY_CLUSTER_POWER_CUTS'] ?? 3);
const TIMEOUT_PER_CUT_MS = 180_000;
/** A replica would repair such a loss from the others, and so hide it. */
const REPAIR = /has missed records|is incomplete|was damaged|checkpoint of partition \d+ is damaged/;

interface Installation {
  servers(): readonly RunningServer[];
  /** The numbers of the oldest and the newest part of the log: segments, or entries of the stream. */
  logExtent(): Promise<{ readonly firstEntry: number; readonly lastEntry: number }>;
  /** Kills all processes, and drops what their disks have not got. */
  cutPower(): Promise<void>;
  start(): Promise<unknown>;
  /** Further moments to aim at. */
  readonly moments: readonly ((work: AcknowledgedWork) => Promise<void>)[];
}

function newDisk(path?: string): LoopDisk {
  const disk = new LoopDisk(path);
  onTestFinished(() => disk.remove());
  syncAllEntries(disk.path);
  return disk;
}

function cutPowerOf(disk: LoopDisk): void {
  disk.cutPower();
  loseUnsyncedEntries(disk.path);
}

const settings = (backups: LoopDisk) => ({
  ...RECORDING_SYNCS,
  ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB',
  ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
  ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(backups.path, 'backups'),
  MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
  ZEEBE_CLOCK_CONTROLLED: 'true',
  GREVY_READMODEL_RETENTION: 'unlimited',
});

/** Signals fill the log, but not SQLite's write-ahead log, which would be synced once it is large. */
async function fill(server: RunningServer): Promise<void> {
  const body = { signalName: 'fill', variables: { text: 'x'.repeat(300_000) } };
  await send(server, 'POST', '/signals/broadcast', { body });
}

async function checkpoint(servers: readonly RunningServer[]): Promise<void> {
  for (const server of servers) await managementOf(server).post('/actuator/partitions/takeSnapshot');
}

const fillAndCheckpoint = (servers: readonly RunningServer[]) =>
  fill(servers[0]).then(() => checkpoint(servers));

async function expectRestored(backups: LoopDisk, backupId: number, work: AcknowledgedWork): Promise<void> {
  const disk = newDisk();
  const [env, data] = [settings(backups), join(disk.path, 'data')];
  const restored = await run('grevy', ['restore', '--backup-id', String(backupId), '--data', data], { env });
  expect(restored, restored.stderr).toMatchObject({ exitCode: 0 });
  cutPowerOf(disk);
  const server = await startServer(['--data', data], env);
  await work.expectWhole(server).finally(() => server.stop('SIGKILL'));
}

async function cutRepeatedly(
  installation: Installation,
  backups: LoopDisk,
  cuts: number,
): Promise<AcknowledgedWork> {
  const { servers, logExtent } = installation;
  const work = new AcknowledgedWork();
  let backupId = 0;
  let backedUp: AcknowledgedWork | undefined;
  let load: Promise<unknown> | undefined;
  const beginBackup = () => managementOf(servers()[0]).post('/actuator/backups', { backupId: ++backupId });
  const afterCompaction = async () => {
    const { lastEntry } = await logExtent();
    const firstEntry = async () => (await fillAndCheckpoint(servers()).then(logExtent)).firstEntry;
    await expect.poll(firstEntry, { ...WAIT, interval: 500 }).toBeGreaterThan(lastEntry);
  };
  const afterBackup = async () => {
    backedUp = work.copy();
    expect(await beginBackup()).toMatchObject({ status: 202 });
    const backup = async () => (await managementOf(servers()[0]).get(`/actuator/backups/${backupId}`)).body;
    await expect.poll(backup, { ...WAIT, interval: 50 }).toMatchObject({ state: 'COMPLETED' });
  };
  const overdue = async () => (await Promise.all(servers().map(overdueStores))).flat();
  /** The cut comes when a random number of stores is erased, and the others are being erased. */
  const duringErasure = async () => {
    await passErasureDeadline(servers()[0]);
    const left = Math.floor(Math.random() * (await overdue()).length);
    await expect
      .poll(async () => (await overdue()).length, { ...WAIT, interval: 20 })
      .toBeLessThanOrEqual(left);
  };
  const atRandom = async () => {
    const running = servers();
    const untilFailure = async (step: () => Promise<void>) => {
      for (;;) await step();
    };
    load = Promise.allSettled([
      untilFailure(() => work.add(running[0])),
      untilFailure(() => fillAndCheckpoint(running)),
      ...(Math.random() < 0.5 ? [beginBackup()] : []),
    ]);
    await delay(Math.random() * 1_200);
  };
  const moments = [afterCompaction, ...installation.moments, afterBackup, duringErasure].flatMap((aimed) => [
    aimed,
    atRandom,
  ]);
  await work.deploy(servers()[0]);
  for (let cut = 0; cut < cuts; cut++) {
    const moment = moments[cut % moments.length];
    await vi.waitFor(() => work.add(servers()[0]), WAIT);
    await moment(work);
    await installation.cutPower();
    cutPowerOf(backups);
    await load;
    await vi.waitUntil(installation.start, { timeout: TIMEOUT_PER_CUT_MS });
    await work.expectWhole(servers()[0]);
    for (const server of servers()) expect(server.output(), `cut ${cut}, ${moment.name}`).not.toMatch(REPAIR);
    if (moment === afterBackup) await expectRestored(backups, backupId, backedUp);
    if (moment === duringErasure) await expect.poll(overdue, WAIT).toEqual([]);
  }
  return work;
}

test.skipIf(!HAS_LOOP_DEVICE)(
  'a power cut takes nothing that a single broker has acknowledged',
  { timeout: CUTS * TIMEOUT_PER_CUT_MS },
  async () => {
    const [disk, backups] = [newDisk(), newDisk()];
    const [data, records] = [join(disk.path, 'data'), join(backups.path, 'records.jsonl')];
    let server: RunningServer;
    const start = async () =>
      (server = await startServer(['--data', data, '--records', records], settings(backups)));
    await start();
    onTestFinished(() => server.stop('SIGKILL'));
    const afterResuming = async () => {
      for (const operation of ['pauseExporting', 'pauseProcessing', 'resumeExporting', 'resumeProcessing'])
        expect(await managementOf(server).post(`/actuator/partitions/${operation}`)).toMatchObject({
          status: 200,
        });
    };
    /** A compaction would sync the log's directory too, so there is no checkpoint here. */
    const afterNewSegment = async (work: AcknowledgedWork) => {
      const { lastEntry } = await installation.logExtent();
      while ((await installation.logExtent()).lastEntry === lastEntry) await fill(server);
      await work.add(server);
    };
    const installation: Installation = {
      servers: () => [server],
      async logExtent() {
        const names = readdirSync(join(data, 'partitions/1/log')).filter((name) =>
          name.startsWith('segment'),
        );
        const numbers = names.map((name) => Number(/\d+/.exec(name)[0]));
        return { firstEntry: Math.min(...numbers), lastEntry: Math.max(...numbers) };
      },
      cutPower: () => server.stop('SIGKILL').then(() => cutPowerOf(disk)),
      start,
      moments: [afterNewSegment, afterResuming],
    };

    const { cancelled } = await cutRepeatedly(installation, backups, CUTS);

    // The record format hides some records, so the positions have gaps even without a cut.
    const missingRecords = () => {
      const exported = readdirSync(backups.path)
        .filter((name) => /^records\.jsonl(\.\d+)?$/.test(name))
        .flatMap((name) => readFileSync(join(backups.path, name), 'utf8').trim().split('\n'))
        .map((line) => JSON.parse(line));
      const found = new Set(exported.map(({ key, intent }) => `${key} ${intent}`));
      return cancelled
        .flatMap((key) => [`${key} ELEMENT_ACTIVATED`, `${key} ELEMENT_TERMINATED`])
        .filter((each) => !found.has(each));
    };
    await expect.poll(missingRecords, WAIT).toEqual([]);
  },
);

test.skipIf(!HAS_LOOP_DEVICE || NATS_SERVER === undefined)(
  'a power cut of all brokers takes nothing that a cluster has acknowledged',
  { timeout: (CLUSTER_CUTS + 1) * TIMEOUT_PER_CUT_MS },
  async () => {
    const backups = newDisk();
    const nodeIds = [0, 1, 2];
    const cluster = await RunningCluster.prepare({ size: 3, partitionsCount: 1, env: settings(backups) });
    onTestFinished(() => rmSync(cluster.directory, { recursive: true }));
    const disks = nodeIds.map((nodeId) => newDisk(join(cluster.directory, String(nodeId))));
    onTestFinished(() => cluster.destroy(true));
    const start = () => Promise.all(nodeIds.map((nodeId) => cluster.startBroker(nodeId)));
    await start();
    const afterTransfers = async () => {
      await cluster.stopBroker(2);
      for (const name of ['read-model', 'partitions/1/state'])
        rmSync(join(disks[2].path, name), { recursive: true });
      const broker = await cluster.startBroker(2);
      await expect.poll(broker.output, WAIT).toMatch(/starts from a snapshot[^]*was fetched/);
      await expect.poll(async () => (await managementOf(broker).get('/health')).status, WAIT).toBe(204);
    };
    const blocks = join(disks[0].path, 'nats/jetstream/GREVY/streams/grevy_zeebe-cluster_log_1/msgs');
    const blockIndexes = () => readdirSync(blocks).flatMap((name) => Number.parseInt(name, 10) || []);
    const newestBlock = () => Math.max(...blockIndexes());
    const fillUntil = (isDone: () => boolean) =>
      vi.waitUntil(() => fill(cluster.broker(0)).then(isDone), WAIT);
    /** NATS syncs the log for a Raft snapshot, at a shutdown and after 8 MB. A compaction can delete all that it has synced. */
    const afterBlockDeletion = async () => {
      await fillUntil(() => statSync(join(blocks, `${newestBlock()}.blk`)).size > 3_000_000);
      await Promise.all(nodeIds.map((nodeId) => cluster.stopBroker(nodeId)));
      await start();
      const synced = newestBlock();
      await fillUntil(() => newestBlock() > synced);
      await fill(cluster.broker(0));
      await expect
        .poll(() => checkpoint(installation.servers()).then(blockIndexes), WAIT)
        .not.toContain(synced);
      // The sync of the Raft log makes the deletion durable.
      await fill(cluster.broker(0));
    };
    const installation: Installation = {
      servers: () => nodeIds.map((nodeId) => cluster.broker(nodeId)),
      logExtent: () => cluster.logOf(0, 1),
      async cutPower() {
        await Promise.all(
          nodeIds.flatMap((nodeId) => [
            cluster.killServer(nodeId),
            cluster.kill(nodeId, { withServer: false }),
          ]),
        );
        for (const disk of disks) cutPowerOf(disk);
      },
      start,
      moments: [afterBlockDeletion, afterTransfers],
    };

    await cutRepeatedly(installation, backups, CLUSTER_CUTS);
  },
);
