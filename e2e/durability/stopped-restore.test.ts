// The commands that wait for all brokers run a nats-server. A signal stops that server too, and the command can be repeated.
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer } from '@grevy/test-support/server/running-server';

const RESTORE = ['restore', '--backup-id', '1'];

const storeIn = (directory: string) => ({
  MANAGEMENT_ENDPOINT_BACKUPS_ENABLED: 'true',
  ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
  ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
});

async function prepareCluster(): Promise<RunningCluster> {
  const cluster = await RunningCluster.prepare({
    size: 3,
    partitionsCount: 1,
    envOf: (_, directory) => storeIn(directory),
  });
  onTestFinished(() => cluster.destroy());
  return cluster;
}

async function expectStoppedWithServer(cluster: RunningCluster, args: readonly string[]): Promise<void> {
  const stopped = new AbortController();
  const ended = cluster.run(0, args, stopped.signal);
  const pidFile = join(cluster.directory, '0', 'nats', 'server.pid');
  const readPid = () => (existsSync(pidFile) ? Number(readFileSync(pidFile, 'utf8')) : 0);
  await expect.poll(readPid, { timeout: 60_000 }).toBeGreaterThan(0);
  const pid = readPid();

  stopped.abort();

  const result = await ended;
  expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  expect(result).toMatchObject({
    exitCode: 143,
    stderr: expect.stringContaining('Run the same command again'),
  });
}

test.skipIf(NATS_SERVER === undefined)('SIGTERM to a restore that waits for the other brokers', async () => {
  const cluster = await prepareCluster();
  const source = await startServer(['--data', join(cluster.directory, 'source')], storeIn(cluster.directory));
  const backup = await run('grevy', [
    'backup',
    'create',
    '1',
    '--management-address',
    source.managementAddress,
  ]);
  await source.stop();
  expect(backup).toMatchObject({ exitCode: 0 });

  await expectStoppedWithServer(cluster, RESTORE);

  const repeated = await Promise.all([0, 1, 2].map((nodeId) => cluster.run(nodeId, RESTORE)));
  for (const result of repeated)
    expect(result).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('Backup 1 is restored') });
});

test.skipIf(NATS_SERVER === undefined)(
  'SIGTERM to the acceptance of a loss that waits for the other brokers',
  async () => {
    const cluster = await prepareCluster();
    mkdirSync(join(cluster.directory, '0'));

    await expectStoppedWithServer(cluster, ['log', 'accept-loss']);
  },
);
