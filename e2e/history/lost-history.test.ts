// A single broker loses its history: it says so, and an operator restores it from a backup or accepts the loss (ADR 49).
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { copyInto } from '../../packages/read-model/src/storage/copy.js';
import { removeDatabase } from '../../packages/read-model/src/storage/damage.js';
import { withDatabase } from '../../packages/read-model/src/storage/open-database.js';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

const WAIT = { timeout: 60_000, interval: 100 };
const WARNING = /The history of partition \d is incomplete .*grevy history restore/;

let directory: string;
let data: string;
let env: Record<string, string>;
let server: RunningServer;
/** Instances that have been cancelled, and not deleted. */
let cancelled = 0;

const post = (path: string, body = {}) => send(server, 'POST', path, { body });
const management = () => new ManagementCalls(server.managementAddress);
const grevy = (...args: string[]) =>
  run('grevy', [...args, '--management-address', server.managementAddress]);
const restoreHistory = (...args: string[]) =>
  run('grevy', ['history', 'restore', '--data', data, ...args], { env });
const count = async (filter: object) =>
  (await post('/process-instances/search', { filter })).body.page.totalItems;
const isIncomplete = () => management().metric('grevy_history_incomplete', { partition: '2' });
const expectCancelled = () =>
  expect.poll(() => count({ state: 'TERMINATED', isOutcomeUnknown: false }), WAIT).toBe(cancelled);

async function create(text = ''): Promise<string> {
  const created = await post('/process-instances', { processDefinitionId: 'orders', variables: { text } });
  expect(created.status).toBe(200);
  return created.body.processInstanceKey;
}

/** Ends instances until both logs have dropped everything that they had before. */
async function compactLogs(): Promise<void> {
  const segments = async () => {
    const lists = await Promise.all(['1', '2'].map((id) => readdir(join(data, 'partitions', id, 'log'))));
    return lists.flatMap((names, index) =>
      names.filter((name) => name.startsWith('segment')).map((name) => `${index}${name}`),
    );
  };
  const before = await segments();
  const kept = async () => {
    for (const key of [await create('x'.repeat(400_000)), await create('x'.repeat(400_000))]) {
      await post(`/process-instances/${key}/cancellation`);
      cancelled += 1;
    }
    await expectCancelled();
    await management().post('/actuator/partitions/takeSnapshot');
    return (await segments()).filter((segment) => before.includes(segment));
  };
  await expect.poll(kept, WAIT).toEqual([]);
}

async function restart(meanwhile: () => Promise<unknown> = async () => undefined): Promise<void> {
  await server.stop();
  await meanwhile();
  server = await startServer(['--data', data], env);
}

const loseReadModel = () => rm(join(data, 'read-model'), { recursive: true });

// Each test goes on with what the one before has left.
describe('a single broker with two partitions', () => {
  let deleted: string;
  let endedAfterBackup: string;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'grevy-lost-history-'));
    data = join(directory, 'data');
    env = {
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2',
      ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB',
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    };
    server = await startServer(['--data', data], env);
    await deployed(server, chargeProcess('orders'));
  });
  afterAll(async () => {
    await server.stop();
    await rm(directory, { recursive: true, force: true });
  });

  it('saves the history of a damaged file, which it keeps', async () => {
    await compactLogs();

    await restart(async () => {
      const [file, copy] = [join(data, 'read-model', 'read-model.db'), join(directory, 'copy.db')];
      // A write-ahead log that the stop has left would hide the damage. The copy has none.
      withDatabase(file, (database) => copyInto(database, copy));
      removeDatabase(file);
      await writeFile(file, (await readFile(copy)).fill('x', 0, 4_096));
    });

    await expectCancelled();
    expect(server.output()).toContain('No row is lost');
    expect(server.output()).not.toMatch(WARNING);
    expect(await isIncomplete()).toBe(0);
    expect((await readdir(join(data, 'read-model'))).join()).toContain('read-model.db.damaged-');
  });

  it('says what is missing after its read model was lost, and so do its backups', async () => {
    [deleted, endedAfterBackup] = [await create(), await create()];
    await create();
    await post(`/process-instances/${deleted}/cancellation`);
    expect((await grevy('backup', 'create', '1')).stdout).toBe('Backup 1 is complete.\n');
    await post(`/process-instances/${endedAfterBackup}/cancellation`);
    await expect
      .poll(async () => (await post(`/process-instances/${deleted}/deletion`)).status, WAIT)
      .toBeLessThan(300);
    cancelled += 1;
    await compactLogs();

    await restart(loseReadModel);

    expect(server.output()).toMatch(WARNING);
    expect(await isIncomplete()).toBe(1);
    const missingHistory = [1, 2].map((partitionId) => ({
      partitionId,
      from: null,
      until: expect.any(String),
    }));
    expect((await send(server, 'GET', '/grevy/health')).body).toMatchObject({ missingHistory });
    expect((await grevy('history', 'status')).stdout).toContain('partition 2 before ');
    expect((await grevy('backup', 'create', '2')).stdout).toContain('its history is incomplete');
    expect((await grevy('backup', 'list')).stdout).toMatch(
      /^2 +COMPLETED .*Incomplete history: partition 1/m,
    );
    expect((await management().get('/actuator/backups/2')).body).toMatchObject({
      state: 'COMPLETED',
      missingHistory,
    });
    const { items } = (await send(server, 'GET', '/grevy/backups')).body;
    expect(items.map((backup) => backup.missingHistory)).toEqual([missingHistory, undefined]);
  });

  it('gets it back from the last complete backup, and still reports what came after that', async () => {
    expect(await restoreHistory()).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/in use|another process/i),
    });
    const before = await count({});
    let restored;

    await restart(async () => (restored = await restoreHistory()));

    expect(restored).toMatchObject({ exitCode: 0 });
    expect(restored.stdout).toMatch(
      /backup 1: \d+\.\n1 of them ended after .*\n.*still incomplete:\n {2}partition 1 between/,
    );
    expect(await count({})).toBe(before + Number(/backup 1: (\d+)/.exec(restored.stdout)[1]));
    expect(await count({ processInstanceKey: deleted })).toBe(0);
    expect(
      await count({ processInstanceKey: endedAfterBackup, state: 'TERMINATED', isOutcomeUnknown: true }),
    ).toBe(1);
    expect(await count({ state: 'ACTIVE' })).toBe(1);
    expect(server.output()).toMatch(/is incomplete between /);
  });

  it('stops reporting a loss that is accepted, for good', async () => {
    expect((await grevy('history', 'accept-loss')).stdout).toContain('partition 2 between ');

    expect(await isIncomplete()).toBe(0);
    expect((await grevy('backup', 'create', '3')).stdout).toBe('Backup 3 is complete.\n');
    await restart();
    expect(server.output()).not.toMatch(WARNING);
    expect((await send(server, 'GET', '/grevy/health')).body.missingHistory).toBeUndefined();
  });

  it('needs no start between the loss and the restore', async () => {
    const before = await count({});

    await restart(async () => {
      await loseReadModel();
      expect(await restoreHistory('--backup-id', '3')).toMatchObject({ exitCode: 0 });
    });

    await expect.poll(() => count({}), WAIT).toBe(before);
    expect(server.output()).not.toMatch(WARNING);
  });
});
