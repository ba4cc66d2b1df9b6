// History fills the disk of a single server: it can still be backed up, and a shorter retention frees it once it has stopped.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { chargeProcess } from '@grevy/test-support/models/charge-process';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';

const THRESHOLD = 2 ** 31;

/** Node.js as on a machine whose disk has only the history, and the size in the file `capacity`. `remote` is another disk. */
const smallDisk = (root: string) =>
  `--import=data:text/javascript,${encodeURIComponent(`
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  const { stat, statfs } = fs.promises;
  const root = ${JSON.stringify(root)};
  const used = () => fs.statSync(root + '/data/read-model/read-model.db', { throwIfNoEntry: false })?.size ?? 0;
  const free = () => fs.readFileSync(root + '/capacity', 'utf8') - used();
  fs.promises.statfs = async (path) => ({ ...(await statfs(path)), bsize: 1, frsize: 1, bavail: free() });
  fs.promises.stat = async (path, options) => Object.assign(await stat(path, options), /remote$/.test(path) && { dev: -1 });
  syncBuiltinESMExports();
`)}`;

test('a disk that history has filled', async () => {
  const root = directoryWith({ capacity: String(2 * THRESHOLD) });
  const env = {
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(root, 'remote'),
    ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: String(THRESHOLD),
    MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
  };
  const start = (settings = {}) =>
    startServer(['--data', join(root, 'data')], { ...env, ...settings, NODE_OPTIONS: smallDisk(root) });
  let server = await start();
  onTestFinished(() => server.stop());
  const post = (path: string, body = {}) => send(server, 'POST', path, { body });
  const create = (text = '') =>
    post('/process-instances', { processDefinitionId: 'orders', variables: { text } });
  const statusOfStart = async () => (await create()).status;
  const backUp = (id: number) =>
    run('grevy', ['backup', 'create', String(id), '--management-address', server.managementAddress]);
  const historyBytes = () => statSync(join(root, 'data/read-model/read-model.db')).size;
  const leaveFree = (bytes: number) =>
    writeFileSync(join(root, 'capacity'), String(THRESHOLD + historyBytes() + bytes));

  await deployed(server, chargeProcess('orders'));
  for (const letter of 'abcdefghijklmnopqrst') {
    const { body } = await create(letter.repeat(400_000));
    await post(`/process-instances/${body.processInstanceKey}/cancellation`);
  }
  const search = () => post('/process-instances/search', { filter: { state: 'TERMINATED' } });
  await expect.poll(async () => (await search()).body.page.totalItems).toBe(20);
  // The first backup moves the write-ahead log into the file.
  expect((await backUp(1)).stdout).toBe('Backup 1 is complete.\n');
  expect(historyBytes()).toBeGreaterThan(8e6);

  leaveFree(2e6);
  expect((await backUp(2)).stdout).toBe('Backup 2 is complete.\n');
  expect((await run('grevy', ['backup', 'verify'], { env })).stdout).toContain('2 can be restored');
  expect(await statusOfStart()).toBe(200);

  leaveFree(-2e6);
  await expect.poll(statusOfStart).toBe(503);
  expect((await backUp(3)).stdout).toBe('Backup 3 is complete.\n');
  await server.stop();
  // The retention may shrink the file before the disk is first checked. A larger shortage lasts until the broker has noticed.
  const capacity = readFileSync(join(root, 'capacity'));
  const half = historyBytes() / 2;
  leaveFree(-1e8);
  server = await start({ GREVY_READMODEL_RETENTION: '1s' });
  await expect.poll(historyBytes).toBeLessThan(half);
  await expect.poll(statusOfStart).toBe(503);
  writeFileSync(join(root, 'capacity'), capacity);
  await expect.poll(statusOfStart).toBe(200);
  await expect.poll(() => server.output()).toMatch(/Out of disk space.*Disk space is available again/s);
});
