// A server with three partitions whose exporters and read model meet faults: what is missing shows, and can be made up for.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { connect } from '../../packages/read-model/src/storage/sqlite.js';
import { run } from '@grevy/test-support/processes/run-program';
import { grevyArgumentsWith } from '@grevy/test-support/repository/pages';
import { startServer } from '@grevy/test-support/server/running-server';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { createInstances, pickyReceiver } from '@grevy/test-support/mocks/picky-receiver';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'grevy-nothing-lost-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
});

const stopping: (() => Promise<unknown>)[] = [];
afterEach(() => Promise.all(stopping.splice(0).map((stop) => stop())));

async function start(args: readonly string[], env = {}) {
  const server = await startServer(args, { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3', ...env });
  stopping.push(() => server.stop());
  const management = new ManagementCalls(server.managementAddress);
  const health = async () => (await management.get('/health')).status;
  const followGuide = async (part: string) => {
    const results = [];
    for (const words of grevyArgumentsWith('docs/guides/exporters.md', part))
      results.push(await run('grevy', [...words, '--management-address', server.managementAddress]));
    return results;
  };
  const refusedRecords = async () => {
    const { files } = (await management.get('/actuator/exporting/refused')).body as {
      files: { records: number }[];
    };
    return files.reduce((sum, { records }) => sum + records, 0);
  };
  return { ...server, management, health, followGuide, refusedRecords };
}

it('shows refused records in health, also after a restart, until a command has exported them', async () => {
  const receiver = await pickyReceiver();
  const file = join(directory, 'records.jsonl');
  const args = ['--data', join(directory, 'data'), '--no-read-model', '--records', file];
  const first = await start(args, receiver.env);
  await createInstances(first.address, 6, { text: 'x'.repeat(700_000) });
  await expect.poll(first.refusedRecords).toBe(6);
  await first.stop();

  const server = await start(args, receiver.env);
  expect(await server.health()).toBe(503);
  expect((await server.management.get('/actuator/health')).text).toContain('"exporterId":"hook","records":');
  const retry = () => server.management.post('/actuator/exporting/refused/retry');
  expect(await retry()).toMatchObject({ status: 200, body: { resolved: 0 } });
  receiver.status = 502;
  expect(await retry()).toMatchObject({
    status: 503,
    text: expect.stringContaining('answered 502') as string,
  });
  receiver.status = 204;
  expect(await server.followGuide('refused retry')).toMatchObject([
    { exitCode: 0, stdout: expect.stringMatching(/^EXPORTER .*RECORDS.*\nhook /) },
    { exitCode: 0, stdout: 'Exported 6 record(s).\nNo records are set aside.\n' },
  ]);
  expect([receiver.events, await server.health()]).toEqual([6, 204]);

  // The partitions have shared this file.
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  expect(
    lines.filter((line) => (JSON.parse(line) as { valueType: string }).valueType === 'VARIABLE'),
  ).toHaveLength(6);
});

it('shows refused records without a data directory too, until they are discarded', async () => {
  const server = await start(['--ephemeral', '--no-read-model'], (await pickyReceiver()).env);
  await createInstances(server.address, 1);
  await expect.poll(server.refusedRecords).toBe(1);
  expect(await server.health()).toBe(503);
  expect(await server.followGuide('refused discard')).toMatchObject([
    { exitCode: 0, stdout: expect.stringContaining('Discarded 1 record(s).') },
  ]);
  await expect.poll(server.health).toBe(204);
});

it('is unhealthy and answers searches with 503 while the read model cannot be written or read', async () => {
  const server = await start(['--data', directory]);
  const search = async (filter = {}) => {
    const response = await fetch(`http://${server.restAddress}/v2/process-instances/search`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ filter }),
    });
    const { items } = (await response.json()) as { items?: unknown[] };
    return [response.status, items?.length, await server.health()];
  };
  const database = connect(join(directory, 'read-model', 'read-model.db'), false);
  stopping.push(async () => database.close());
  database.exec('PRAGMA busy_timeout = 20000');

  database.exec(
    `CREATE TRIGGER fault BEFORE INSERT ON processInstances BEGIN SELECT RAISE(FAIL, 'a fault'); END`,
  );
  await createInstances(server.address, 3);
  await expect.poll(() => search()).toEqual([503, undefined, 503]);
  database.exec('DROP TRIGGER fault');
  await expect.poll(() => search()).toEqual([200, 3, 204]);

  database.exec('ALTER TABLE processInstances RENAME TO elsewhere');
  expect(await search()).toEqual([503, undefined, 503]);
  expect((await server.management.get('/actuator/health')).text).toContain('no such table');
  database.exec('ALTER TABLE elsewhere RENAME TO processInstances');
  await expect.poll(server.health).toBe(204);

  // A request with more values than a statement may have parameters does not make the server unhealthy.
  const keys = Array.from({ length: 40_000 }, (_, index) => String(index + 1));
  expect(await search({ processInstanceKey: { $in: keys } })).toEqual([200, 0, 204]);
});
