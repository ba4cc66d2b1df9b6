// Identity data in a backup, at every gateway process, and in the test engine.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { basic } from '@grevy/test-support/server/configured-api';
import { connect } from '@grevy/test-support/server/several-gateways';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { FREE_PORTS, startServer, whenReady } from '@grevy/test-support/server/running-server';

it('restores users and permissions, and ends the streams of every gateway process when one is revoked', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'grevy-identity-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const settings = {
    CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
    ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
    MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(folder, 'backups'),
  };
  let server = await startServer(['--data', join(folder, 'first')], settings);
  onTestFinished(() => server.stop());
  const grevy = (words, input = '') =>
    run('grevy', words.split(' '), {
      input,
      env: {
        ZEEBE_REST_ADDRESS: `http://${server.restAddress}`,
        CAMUNDA_BASIC_AUTH_USERNAME: 'root',
        CAMUNDA_BASIC_AUTH_PASSWORD: 'secret',
      },
    });
  for (const words of [
    'user create root --first-admin',
    'user create wendy',
    'group create workers',
    'group add workers --user wendy',
    'authorization grant PROCESS_DEFINITION order UPDATE_PROCESS_INSTANCE READ_PROCESS_INSTANCE --group workers',
    `backup create 1 --management-address ${server.managementAddress}`,
    'group create later',
  ]) {
    expect(await grevy(words, 'secret'), words).toMatchObject({ exitCode: 0 });
  }
  const before = await grevy('user show wendy --json');
  await server.stop();

  const data = ['--data', join(folder, 'second')];
  expect(await run('grevy', ['restore', '--backup-id', '1', ...data], { env: settings })).toMatchObject({
    exitCode: 0,
  });
  server = await startServer(data, { ...settings, GREVY_GATEWAY_PROCESSES: '2' });

  expect(await grevy('user show wendy --json')).toEqual(before);
  expect((await grevy('group list')).stdout).not.toContain('later');
  expect((await grevy('user create eve --first-admin', 'secret')).stderr).toContain('first administrator');

  const clients = await connect(server, 2, {
    basicAuth: { username: 'wendy', password: 'secret' },
    retry: false,
  });
  onTestFinished(() => Promise.all(clients.map((client) => client.close())));
  const jobStreams = clients.map((client) => {
    const stream = client.streamActivatedJobs({ type: 'pay', worker: 'w', timeout: 1_000 });
    const jobs = stream[Symbol.asyncIterator]();
    return jobs.next().catch(({ message }) => message);
  });
  // A connection serves its calls in order, so its stream is open once this is answered.
  for (const client of clients) await client.topology();
  const events = await fetch(`http://${server.restAddress}/v2/grevy/events`, {
    headers: basic('wendy', 'secret'),
  });

  await grevy('authorization revoke PROCESS_DEFINITION order --group workers');

  for (const ended of await Promise.all(jobStreams)) expect(ended).toContain('has lost a permission');
  expect(await events.text()).toContain('retry:');
});

it('manages identity data in the test engine, which forgets it with a purge', async () => {
  const engine = await whenReady(startProgram('grevy', ['test-engine', ...FREE_PORTS]));
  onTestFinished(() => engine.stop());
  const grevy = (words) =>
    run('grevy', [...words.split(' '), '--restAddress', `http://${engine.restAddress}`]);
  await grevy('group create sales');
  await grevy('group add sales --client shop');
  expect((await grevy('group members sales')).stdout).toMatch(/^client +shop$/m);

  await fetch(`http://${engine.managementAddress}/actuator/cluster/purge`, { method: 'POST' });

  await expect.poll(async () => (await grevy('group list')).stderr, { timeout: 20_000 }).toBe('No groups.\n');
});
