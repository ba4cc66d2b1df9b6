// Each kind of file that a broker of a cluster keeps outside of NATS is damaged while the broker is stopped.
// GREVY_DAMAGES says how many of the cases run.
import { copyFileSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { shortenLog } from '@grevy/test-support/cluster/shorten-log';
import { AcknowledgedWork, managementOf, WAIT } from './acknowledged-work.js';

const HISTORY = 'read-model/1/read-model.db';
const CHECKPOINT = 'partitions/1/state/data.mdb';

/** Flips one bit in the last byte of each match. */
const flip =
  (pattern: RegExp, limit = Infinity) =>
  (file: string) => {
    const bytes = readFileSync(file);
    const matches = [...bytes.toString('latin1').matchAll(pattern)].slice(0, limit);
    expect(matches.length, `${pattern} in ${file}`).toBeGreaterThan(0);
    for (const match of matches) bytes[match.index + match[0].length - 1] ^= 1;
    writeFileSync(file, bytes);
  };
const cutShort = (file: string) => truncateSync(file, statSync(file).size >> 1);

interface Case {
  readonly file: string;
  readonly damage: (file: string) => void;
  /** What the broker logs when it repairs the file. */
  readonly logs?: RegExp;
  /** The broker does not start until the operator has done this. */
  readonly repair?: 'delete' | 'copy';
  /** A kill leaves the write-ahead log. */
  readonly isKilled?: true;
}

const CASES: readonly Case[] = [
  { file: CHECKPOINT, damage: flip(/precious/g), logs: /is damaged[^]*starts from a snapshot/ },
  { file: HISTORY, damage: flip(/precious/g, 1), logs: /was damaged[^]*was fetched/ },
  { file: CHECKPOINT, damage: cutShort, logs: /is damaged[^]*starts from a snapshot/ },
  { file: HISTORY, damage: cutShort, logs: /was damaged[^]*was fetched/ },
  { file: `${HISTORY}-wal`, damage: flip(/precious/g), logs: /was fetched/, isKilled: true },
  { file: `${HISTORY}-shm`, damage: cutShort, isKilled: true },
  { file: 'partitions/1/state/data.size', damage: flip(/\d$/gm) },
  { file: 'partitions/1/state/lock.mdb', damage: flip(/^[^]/g) },
  { file: 'partitions/1/owner.json', damage: cutShort },
  { file: 'partitions/1/exporters.json', damage: flip(/"position": \d+/g), repair: 'delete' },
  { file: 'partitions/1/seen.json', damage: flip(/"hash":"./g), repair: 'delete' },
  { file: 'format.json', damage: cutShort, repair: 'copy' },
  { file: 'session-secret', damage: cutShort },
];

describe.skipIf(NATS_SERVER === undefined)('one replica', () => {
  const work = new AcknowledgedWork();
  let cluster: RunningCluster;
  const pathOf = (file: string, nodeId = 2) => join(cluster.directory, String(nodeId), file);
  beforeAll(async () => {
    const env = { MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true' };
    cluster = await RunningCluster.start({ size: 3, partitionsCount: 1, env });
  });
  afterAll(() => cluster.destroy());

  function query(sql: string): string {
    using database = new DatabaseSync(pathOf(HISTORY));
    return Object.values(database.prepare(sql).get()).join();
  }

  test.each(CASES.slice(0, Number(process.env['GREVY_DAMAGES'] ?? 2)))(
    'loses nothing when $file is damaged (%#)',
    async ({ file, damage, logs, repair, isKilled }) => {
      await work.deploy(cluster.broker(0));
      for (let count = 0; count < (logs ? 10 : 1); count++)
        await vi.waitFor(() => work.add(cluster.broker(0)), WAIT);
      if (logs) await shortenLog(cluster, 1);
      await (isKilled ? cluster.kill(2, { withServer: true }) : cluster.stopBroker(2));
      // The write-ahead log would hide damage to the pages that it has.
      if (file === HISTORY) query('PRAGMA wal_checkpoint(TRUNCATE)');
      damage(pathOf(file));

      if (repair !== undefined) {
        await expect(cluster.startBroker(2)).rejects.toThrow(pathOf(file));
        if (repair === 'delete') rmSync(pathOf(file));
        else copyFileSync(pathOf(file, 0), pathOf(file));
      }
      const broker = await cluster.startBroker(2);

      if (logs) await expect.poll(broker.output, WAIT).toMatch(logs);
      else expect(broker.output()).not.toMatch(/(is|was) damaged/);
      await work.expectWhole(broker);
      const management = managementOf(broker);
      await expect.poll(async () => (await management.get('/health')).status, WAIT).toBe(204);
      const cancelled = () => query('SELECT count(*) FROM processInstances WHERE state = 2');
      await expect.poll(cancelled, WAIT).toBe(String(work.cancelled.length));
      expect(query('PRAGMA integrity_check')).toBe('ok');
      if (file === HISTORY || file === CHECKPOINT)
        expect(await management.metric('grevy_storage_quarantined_files')).toBeGreaterThan(0);
      for (const store of ['checkpoint', 'history'])
        expect(await management.metric('grevy_storage_damaged', { store })).toBe(0);
    },
  );
});
