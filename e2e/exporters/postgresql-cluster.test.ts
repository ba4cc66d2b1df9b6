// The export to PostgreSQL of three brokers, each with its own read models (ADR 239).
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { run } from '@grevy/test-support/processes/run-in-process';
import { send } from '@grevy/test-support/rest/rest-calls';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { hasPostgres } from '@grevy/test-support/servers/postgres-server';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { EVENTUALLY, HistoryDatabase } from './postgresql/history-database.js';
import { RandomShop } from './postgresql/random-shop.js';

test.skipIf(!hasPostgres || NATS_SERVER === undefined)(
  'new leaders go on after a failover during an outage, after a leader has been frozen, and after a restore',
  async () => {
    const database = await HistoryDatabase.start();
    onTestFinished(() => database.server.stop());
    const backups = await mkdtemp(join(tmpdir(), 'grevy-postgresql-'));
    onTestFinished(() => rm(backups, { recursive: true, force: true }));
    const env = {
      GREVY_POSTGRESQL_URL: database.url(),
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
      ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: backups,
    };
    const options = { size: 3, partitionsCount: 3, env };
    let cluster = await RunningCluster.start(options);
    onTestFinished(() => cluster.destroy());
    let gatewayId = 0;
    const gateway = () => cluster.broker(gatewayId);
    const leaderOfFirst = async (): Promise<number> =>
      (await send(gateway(), 'GET', '/topology')).body.brokers.find(({ partitions }) =>
        partitions.some(({ partitionId, role }) => partitionId === 1 && role === 'leader'),
      )?.nodeId;
    const leaveLeader = async (): Promise<number> => {
      const leader = await leaderOfFirst();
      gatewayId = (leader + 1) % 3;
      return leader;
    };
    const shop = new RandomShop(gateway, 2);
    await fillWithUntidyData(`http://${gateway().restAddress}`, { miwg: false });
    await database.expectAgreement(gateway());

    const backup = ['backup', 'create', '1', '--management-address', gateway().managementAddress];
    expect(await run('grevy', backup)).toMatchObject({ exitCode: 0 });

    database.server.halt();
    await shop.work(40);
    const killed = await leaveLeader();
    await cluster.kill(killed, { withServer: true });
    await expect.poll(leaderOfFirst, EVENTUALLY).toBeOneOf(cluster.running);
    await shop.work(40);
    database.server.resume();
    await database.expectAgreement(gateway());

    await cluster.startBroker(killed);
    const frozenId = await leaveLeader();
    const frozen = cluster.broker(frozenId);
    await shop.work(20);
    frozen.process.kill('SIGSTOP');
    const position = async () =>
      Number((await database.column('SELECT position FROM grevy.export_status WHERE partition_id = 1'))[0]);
    await expect.poll(leaderOfFirst, EVENTUALLY).toBeOneOf([0, 1, 2].filter((nodeId) => nodeId !== frozenId));
    const ofFrozen = await position();
    await shop.work(30);
    await expect.poll(position, EVENTUALLY).toBeGreaterThan(ofFrozen);
    frozen.process.kill('SIGCONT');
    await shop.work(30);
    await database.expectAgreement(gateway());

    expect(await database.query('SELECT FROM grevy.undone_rows')).toEqual([]);
    // Followers learn how far the leaders are, so that their own feeds do not grow.
    for (const nodeId of cluster.running) {
      const management = new ManagementCalls(cluster.broker(nodeId).managementAddress);
      for (const partition of ['1', '2', '3'])
        await expect
          .poll(() => management.metric('grevy_postgresql_lag_records', { partition }), EVENTUALLY)
          .toBe(0);
      expect((await management.get('/health')).status).toBe(204);
    }

    await cluster.destroy();
    cluster = await RunningCluster.restore(options, 1);
    await shop.work(30);
    await database.expectAgreement(gateway());
    expect(await database.query('SELECT FROM grevy.undone_rows')).not.toEqual([]);
  },
  900_000,
);
