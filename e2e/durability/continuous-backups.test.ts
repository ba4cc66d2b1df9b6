// What the chain of continuous backups meets in the life of one server. Its law is tested in restore-points.test.ts.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { run } from '@grevy/test-support/processes/run-program';
import { download, expectContent, uploaded } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { temporaryBackupStore } from '@grevy/test-support/server/backup-store';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const EVENTUALLY = { timeout: 90_000, interval: 250 };
const RELEASE = await releasedServer();

function installation(changes = {}) {
  const directory = directoryWith();
  const env = { ...temporaryBackupStore(), ZEEBE_BROKER_DATA_BACKUP_SCHEDULE: '0 0 0 1 1 *', ...changes };
  const start = async (name: string, more = {}, entry?: string) => {
    const server = await startServer(['--data', join(directory, name)], { ...env, ...more }, 'start', entry);
    onTestFinished(() => server.stop('SIGKILL'));
    return server;
  };
  const grevy = async (args: readonly string[], entry?: string) => {
    const { exitCode, stdout, stderr } = await run('grevy', args, { env, entry });
    expect(exitCode, stderr).toBe(0);
    return stdout;
  };
  const restore = (name: string, ...flags: string[]) =>
    grevy(['restore', '--data', join(directory, name), ...flags]);
  const storedFiles = () =>
    readdirSync(env.ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH, { recursive: true });
  return { directory, start, grevy, restore, storedFiles };
}

const manage = ({ managementAddress }: RunningServer) => new ManagementCalls(managementAddress);
const spansOf = async (server: RunningServer) => (await manage(server).get('/actuator/backups/spans')).body;

async function order(server: RunningServer): Promise<string> {
  const create = () =>
    send(server, 'POST', '/process-instances', { body: { processDefinitionId: 'orders' } });
  let reply;
  await expect.poll(async () => (reply = await create()).status, EVENTUALLY).toBe(200);
  return reply.body.processInstanceKey;
}

/** Runs an order, and waits until the chain of the given number of backups has a point after its start. */
async function storedOrder(server: RunningServer, backupCount: number): Promise<string> {
  await expect.poll(() => spansOf(server), EVENTUALLY).toHaveLength(backupCount);
  const sinceMs = Date.now();
  const key = await order(server);
  await expect
    .poll(async () => Date.parse((await spansOf(server))[0].until), EVENTUALLY)
    .toBeGreaterThan(sinceMs);
  return key;
}

async function expectOrders(server: RunningServer, keys: readonly string[]): Promise<void> {
  const found = async () =>
    (await send(server, 'POST', '/process-instances/search', { body: {} })).body.items;
  await expect
    .poll(async () => (await found()).map(({ processInstanceKey }) => processInstanceKey).sort(), EVENTUALLY)
    .toEqual(keys.toSorted());
}

it('goes back before a purge, and begins a new chain in the restored server, whose exporter repeats nothing old', async () => {
  const { directory, start, grevy, restore } = installation();
  const exportingTo = (file: string) => ({
    ZEEBE_BROKER_EXPORTERS_FILE_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
    ZEEBE_BROKER_EXPORTERS_FILE_ARGS_PATH: join(directory, file),
  });
  const exported = (file: string) => readFileSync(join(directory, file), 'utf8');
  const original = await start('data', { ...exportingTo('first.jsonl'), ZEEBE_CLOCK_CONTROLLED: 'true' });
  await deployed(original, chargeProcess('orders'));
  const first = await storedOrder(original, 1);
  const scan = await uploaded(original, 'scan');
  const second = await storedOrder(original, 1);
  const beforePurge = new Date().toISOString();
  expect(await manage(original).post('/actuator/cluster/purge')).toMatchObject({ status: 202 });
  await deployed(original, chargeProcess('orders'));
  const last = await order(original);
  await original.stop();

  await restore('latest', '--copy');
  const purged = await start('latest');
  await expectOrders(purged, [last]);
  expect((await download(purged, scan)).status).toBe(404);
  await purged.stop();

  expect(await restore('earlier', '--to', beforePurge)).toMatch(/The restore point is .*\n.* is restored in/);
  expect(await restore('earlier', '--to', beforePurge)).toContain('nothing was changed');
  const restored = await start('earlier', exportingTo('second.jsonl'));
  await expectContent(download(restored, scan), 'scan');
  const third = await storedOrder(restored, 2);
  expect(BigInt(third)).toBeGreaterThan(BigInt(last));
  await expect.poll(() => exported('second.jsonl'), EVENTUALLY).toContain(third);
  expect([exported('first.jsonl').includes(first), exported('second.jsonl').includes(first)]).toEqual([
    true,
    false,
  ]);
  expect(await grevy(['backup', 'list', '--management-address', restored.managementAddress])).toMatch(
    /RESTORABLE.*\n.* to .*\n.* to /,
  );
  await restored.stop('SIGKILL');

  await restore('again', '--copy');
  await expectOrders(await start('again'), [first, second, third]);
});

it('has the work of a restored server that is stopped right after its start', async () => {
  const { start, restore } = installation();
  const original = await start('data');
  await deployed(original, chargeProcess('orders'));
  const first = await storedOrder(original, 1);
  const beforeMistake = new Date().toISOString();
  await order(original);
  await original.stop();

  await restore('earlier', '--to', beforeMistake);
  const restored = await start('earlier');
  const second = await order(restored);
  await restored.stop();

  await restore('latest', '--copy');
  await expectOrders(await start('latest'), [first, second]);
});

it('begins a new chain when partitions are added, and the retention removes the old one', async () => {
  const { start, grevy, restore, storedFiles } = installation({
    ZEEBE_BROKER_DATA_BACKUP_CHECKPOINTINTERVAL: 'PT0.5S',
    ZEEBE_BROKER_DATA_BACKUP_RETENTION_WINDOW: 'PT1S',
    ZEEBE_BROKER_DATA_BACKUP_RETENTION_CLEANUPSCHEDULE: 'PT1S',
  });
  const server = await start('data');
  await deployed(server, chargeProcess('orders'));
  const keys = [await storedOrder(server, 1)];
  const [{ backupId }] = await spansOf(server);
  await grevy(['cluster', 'scale', '--partitions', '2', '--management-address', server.managementAddress]);
  await expect.poll(() => spansOf(server), EVENTUALLY).toEqual([expect.not.objectContaining({ backupId })]);
  keys.push(await storedOrder(server, 1), await storedOrder(server, 1));
  // The deletion of the only backup must not leave the server writing a chain that nothing can restore.
  const [newest] = await spansOf(server);
  await grevy([
    'backup',
    'delete',
    String(newest.backupId),
    '--management-address',
    server.managementAddress,
  ]);
  keys.push(await storedOrder(server, 1));
  await server.stop('SIGKILL');

  expect(await grevy(['backup', 'verify'])).toContain('2 partition(s)');
  expect(storedFiles().filter((name) => name.startsWith(`chains/${backupId}-`))).toEqual([]);
  await restore('restored', '--copy');
  await expectOrders(await start('restored'), keys);
});

it.skipIf(RELEASE === undefined)(
  'takes a full backup after an upgrade, and leaves a store that the previous release lists',
  async () => {
    const { start, grevy, restore } = installation();
    const released = await start('data', {}, RELEASE);
    await deployed(released, chargeProcess('orders'));
    const keys = [await order(released)];
    await grevy(['backup', 'create', '--management-address', released.managementAddress], RELEASE);
    await released.stop();
    await restore('older', '--copy');
    await expectOrders(await start('older'), keys);

    const upgraded = await start('data');
    await uploaded(upgraded, 'scan');
    keys.push(await storedOrder(upgraded, 2));
    await upgraded.stop();
    const completed = { state: 'COMPLETED' };
    expect(JSON.parse(await grevy(['backup', 'list', '--json'], RELEASE))).toMatchObject([
      completed,
      completed,
    ]);
    await restore('newer', '--copy');
    await expectOrders(await start('newer'), keys);
  },
);
