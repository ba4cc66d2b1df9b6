// After random work with crashes, outages, an added partition and a restore, the tables in PostgreSQL agree with /v2 (ADR 239).
// GREVY_RANDOM_RUNS sets the number of faults, and GREVY_SEED the seed.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { run } from '@grevy/test-support/processes/run-in-process';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { hasPostgres } from '@grevy/test-support/servers/postgres-server';
import { fillWithUntidyData } from '@grevy/test-support/untidy-data/fill.mjs';
import { EVENTUALLY, HistoryDatabase, searchAll } from './postgresql/history-database.js';
import { RandomShop } from './postgresql/random-shop.js';

const FAULTS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 4);
const SEED = Number(process.env['GREVY_SEED'] ?? 1) || Date.now() % 1_000_000;

describe.skipIf(!hasPostgres)(
  `the export to PostgreSQL with the seed ${SEED}`,
  { timeout: 240_000 + FAULTS * 40_000 },
  () => {
    let database: HistoryDatabase;
    let directory: string;
    let data: string;
    let env: Record<string, string>;
    let server: RunningServer;
    const shop = new RandomShop(() => server, SEED);
    const start = async (flags = ['--postgresql', database.url()]) => {
      server = await startServer(['--data', data, ...flags], env);
    };
    const operate = async (...args: string[]) =>
      expect(await run('grevy', [...args, '--management-address', server.managementAddress])).toMatchObject({
        exitCode: 0,
      });
    const addPartition = async (count: number) => {
      await operate('cluster', 'scale', '--partitions', String(count));
      const partitionOfNewInstance = async () =>
        Number(BigInt((await shop.create()).body.processInstanceKey) >> 51n);
      await expect.poll(partitionOfNewInstance, EVENTUALLY).toBe(count);
    };

    beforeAll(async () => {
      database = await HistoryDatabase.start();
      directory = await mkdtemp(join(tmpdir(), 'grevy-postgresql-'));
      data = join(directory, 'first');
      env = {
        ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2',
        GREVY_BROKER_PARTITIONTHREADS: '1',
        GREVY_REST_MASKEDVARIABLES: 'iban',
        MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
        ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
        ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
      };
    });

    afterAll(async () => {
      await server?.stop('SIGKILL');
      database?.server.stop();
      await rm(directory, { recursive: true, force: true });
    });

    test('is filled from the history that exists when it is switched on', async () => {
      await start([]);
      await fillWithUntidyData(`http://${server.restAddress}`, { miwg: false });
      await server.stop();
      // From here on, the export has the mask only from the stored rules.
      delete env['GREVY_REST_MASKEDVARIABLES'];
      await start();
      await shop.work(30);
      const counts = await database.expectAgreement(server);
      expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([]);
    });

    test('follows an added partition', async () => {
      await Promise.all([addPartition(3), shop.work(30)]);
      await shop.work(30);
      await database.expectAgreement(server);
      expect(
        await database.column('SELECT DISTINCT process_instance_key >> 51 FROM grevy.jobs ORDER BY 1'),
      ).toEqual(['1', '2', '3']);
    });

    test('loses and doubles nothing when the server is killed or PostgreSQL crashes', async () => {
      const killServer = async () => {
        await server.stop('SIGKILL');
        await start();
      };
      const faults = [
        killServer,
        async () => {
          database.server.halt();
          await shop.work(40);
          if (shop.random() < 0.5) await killServer();
          database.server.resume();
        },
      ];
      for (let round = 0; round < FAULTS; round += 1) {
        const working = shop.work(60);
        await shop.work(10 + Math.floor(shop.random() * 40));
        await faults[round % faults.length]();
        await working;
      }
      await database.expectAgreement(server);
      expect(await database.query('SELECT FROM grevy.undone_rows')).toEqual([]);
      // The run is worth little unless it has done these things.
      const done = await database.column(
        "SELECT DISTINCT entity_type || ' ' || operation FROM grevy.audit_log WHERE result = 'SUCCESS'",
      );
      expect(done).toEqual(
        expect.arrayContaining(
          ['MIGRATE', 'DELETE', 'SUSPEND', 'CANCEL'].map((each) => `PROCESS_INSTANCE ${each}`),
        ),
      );
      expect(
        await database.column("SELECT count(*) FROM grevy.incidents WHERE error_message LIKE '%DE-secret%'"),
      ).toEqual(['0']);
    });

    test('follows the deletions from a time in which it was switched off', async () => {
      await server.stop();
      await start([]);
      await shop.work(40);
      const [{ processInstanceKey }] = await searchAll(
        server,
        'process-instances',
        {},
        { state: 'TERMINATED' },
      );
      await fetch(`http://${server.restAddress}/v2/process-instances/${processInstanceKey}/deletion`, {
        method: 'POST',
      });
      await server.stop();
      await start();
      await database.expectAgreement(server);
      expect(
        await database.query(
          'SELECT FROM grevy.variables WHERE process_instance_key = $1',
          processInstanceKey,
        ),
      ).toEqual([]);
    });

    test('sets aside what a restore has undone', async () => {
      await operate('backup', 'create', '1');
      await addPartition(4);
      await shop.work(60);
      await database.expectAgreement(server);
      const instances = 'SELECT process_instance_key FROM grevy.process_instances';
      const before = await database.column(instances);
      await server.stop('SIGKILL');

      data = join(directory, 'restored');
      expect(await run('grevy', ['restore', '--backup-id', '1', '--data', data], { env })).toMatchObject({
        exitCode: 0,
      });
      await start();
      await shop.work(30);
      await database.expectAgreement(server);

      const undone = await database.column(
        "SELECT process_instance_key FROM grevy.undone_rows WHERE table_name = 'process_instances'",
      );
      // The work after the restore may have deleted some of them on purpose.
      const deleted = await database.column(
        "SELECT entity_key FROM grevy.audit_log WHERE entity_type = 'PROCESS_INSTANCE' AND operation = 'DELETE'",
      );
      expect([...(await database.column(instances)), ...undone, ...deleted]).toEqual(
        expect.arrayContaining(before),
      );
      expect(undone.map((key) => BigInt(key) >> 51n)).toContain(4n);
      expect(await database.column('SELECT partition_id FROM grevy.export_status ORDER BY 1')).toEqual([
        1, 2, 3,
      ]);
    });
  },
);
