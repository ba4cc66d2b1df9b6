// A running server gets more partitions, and a backup of it is restored (ADR 165).
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';

const ORDER = `process order
  start: startEvent
  pack: serviceTask type=pack
  paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
  f1: start -> pack
  f2: pack -> paid`;
const IDS = ['a', 'b', 'c'];
const WAIT = { timeout: 60_000 };

test('new partitions take instances and serve an open job stream, and their messages arrive after a restore', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-added-'));
  const env = {
    MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
  };
  let server = await startServer(['--data', join(directory, 'first')], env);
  const client = new GrevyClient({ address: server.address, environment: {} });
  onTestFinished(async () => {
    await client.close();
    await server.stop();
    await rm(directory, { recursive: true, force: true });
  });
  const post = (path, body = {}) => send(server, 'POST', path, { body });
  const found = async (kind, filter = {}) => (await post(`/${kind}/search`, { filter })).body.items;
  const management = ['--management-address', server.managementAddress];
  await deployed(server, modelToXml(ORDER));
  const jobs = client.streamActivatedJobs({ type: 'pack', worker: 'streaming', timeout: 60_000 });
  const firstJob = jobs.next();
  const streams = async () =>
    (await new ManagementCalls(server.managementAddress).get('/actuator/jobstreams')).text;
  await expect.poll(streams, WAIT).toContain('streaming');

  expect(await run('grevy', ['cluster', 'scale', '--partitions', '3', ...management])).toMatchObject({
    exitCode: 0,
  });

  for (const id of IDS) await post('/process-instances', { processDefinitionId: 'order', variables: { id } });
  const keys = [await firstJob, await jobs.next(), await jobs.next()].map(({ value }) => value.key);
  expect(keys.map((key) => BigInt(key) >> 51n).sort()).toEqual([1n, 2n, 3n]);
  for (const jobKey of keys) await client.completeJob({ jobKey });
  await jobs.return();

  expect(await run('grevy', ['backup', 'create', '1', ...management])).toMatchObject({ exitCode: 0 });
  await server.stop();
  const restored = ['--data', join(directory, 'restored')];
  expect(await run('grevy', ['restore', '--backup-id', '1', ...restored], { env })).toMatchObject({
    exitCode: 0,
  });
  server = await startServer(restored, env);

  for (const correlationKey of IDS)
    await post('/messages/publication', { name: 'paid', correlationKey, timeToLive: 60_000 });
  await expect.poll(() => found('process-instances', { state: 'COMPLETED' }), WAIT).toHaveLength(3);
  expect(await found('process-definitions')).toHaveLength(1);
  expect((await send(server, 'GET', '/grevy/health')).body).not.toHaveProperty('missingHistory');
});
