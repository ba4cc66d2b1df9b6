// The file of a read model shrinks, notices that it is behind its exporter, and does not claim outcomes that it has missed.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { keyFromText, makeKey } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { runningState } from '@grevy/test-support/read-model/running-state';
import { prepareFile } from '../src/prepare-file.js';
import { Projection } from '../src/projection/projection.js';
import { copyPartition } from '../src/restoring/divide-file.js';
import { restore } from '../src/restoring/restore.js';
import { releaseFreePages } from '../src/storage/free-space.js';
import { openDatabase, withDatabase } from '../src/storage/open-database.js';
import { SCHEMA_STEPS } from '../src/storage/schema.js';
import { connect } from '../src/storage/sqlite.js';
import { field, Scenario } from '@grevy/test-support/read-model/scenario';
import { wrongCounters } from './support/stored-truth.js';

const runtime = SYSTEM_RUNTIME;
let directory: string;
let file: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'read-model-upkeep-'));
  file = join(directory, 'read-model.db');
});
afterEach(() => rmSync(directory, { recursive: true }));

/** As version 7 has created it, which had no page map. */
function openOlderFile() {
  const database = connect(file, false);
  database.exec(`PRAGMA journal_mode = WAL; ${SCHEMA_STEPS.slice(0, 7).join('')}; PRAGMA user_version = 7`);
  return database;
}

tableTest([
  ['this version', () => openDatabase(file)],
  ['an older version', openOlderFile],
])('gives the space of removed rows back, if %s has created it', async (_, create) => {
  const created = create();
  for (let key = 1; key <= 100; key += 1)
    created.exec(`INSERT INTO largeValues VALUES (${key}, hex(zeroblob(50000)))`);
  created.close();
  expect(await prepareFile(file, { runtime })).toMatchObject({ shrinkFailure: undefined });
  const bytes = () => statSync(file).size + (statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0);
  expect(bytes()).toBeGreaterThan(10_000_000);

  const database = openDatabase(file);
  database.exec('DELETE FROM largeValues WHERE key > 1');
  while (releaseFreePages(database));

  // Each empty table and index takes a page, which is about 1 MB together.
  expect(bytes()).toBeLessThan(1_200_000);
  expect(database.prepare('SELECT length(value) AS length FROM largeValues').all()).toEqual([
    { length: 100_000 },
  ]);
  database.close();
});

it('gets a new exporter when the broker has exported more than the file has', { tags: 'long' }, async () => {
  const database = openDatabase(file);
  database.exec('INSERT INTO partitions (id, position, recordTimeMs, isRestoring) VALUES (1, 50, 0, 0)');
  database.close();
  const idAfter = async (position: number) =>
    (await prepareFile(file, { runtime, exportedPosition: async () => position })).exporterId;

  const exporterId = await idAfter(40);
  expect(await idAfter(50)).toBe(exporterId);
  expect(await idAfter(51)).not.toBe(exporterId);
});

it('shows an instance that ended in a gap with an unknown outcome', async () => {
  const scenario = new Scenario();
  scenario.deploy(
    'process order\n  start: startEvent\n  charge: serviceTask type=charge\n  f1: start -> charge',
  );
  const [ended] = [scenario.create('order'), scenario.create('order')];
  scenario.catchUp();
  const { engine, database } = scenario;
  engine.send('PROCESS_INSTANCE', 'CANCEL', keyFromText(ended), {});

  const running = runningState(engine.state, engine.records.at(-1).position);
  scenario.projection = new Projection(database, 1);
  await restore(scenario.projection, { records: [], running }, 1_800_000_000_000);

  expect(scenario.search('process-instances').items).toMatchObject([
    { state: 'TERMINATED', isOutcomeUnknown: true },
    { state: 'ACTIVE', isOutcomeUnknown: false },
  ]);
  expect(scenario.search('element-instances', field('isOutcomeUnknown', true)).items).toMatchObject([
    { processInstanceKey: ended, elementId: 'charge', state: 'TERMINATED' },
  ]);
  expect(scenario.search('jobs').items).toMatchObject([{ state: 'CANCELED' }, { state: 'CREATED' }]);
  expect(wrongCounters(database)).toEqual([]);
});

it('corrects the instances that an older version has shown as completed after a gap', () => {
  const [unseen, completed] = [2 ** 45 + 10, 2 ** 45 + 20];
  const older = openOlderFile();
  older.exec(`
    INSERT INTO partitions (id, position, recordTimeMs, completeSinceMs, isRestoring) VALUES (1, 90, 0, 5, 0);
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, endedMs, until, incidents)
      VALUES (${unseen}, 1, 1, 0, 1, 1, 9, 90, 0), (${completed}, 1, 1, 0, 2, 1, 3, 31, 0);
    INSERT INTO elementInstances (key, instance, element, type, startedMs, since, state, endedMs, until, incidents, cardinality)
      VALUES (${unseen + 1}, ${unseen}, 1, 1, 0, 1, 1, 9, 90, 0, 0), (${completed + 1}, ${completed}, 1, 1, 0, 2, 1, 3, 30, 0, 0);
    INSERT INTO instanceCounts VALUES (1, 1, 2);
    INSERT INTO elementCounts VALUES (1, 1, 2)`);
  older.close();

  const database = openDatabase(file);

  for (const table of ['processInstances', 'elementInstances']) {
    expect(database.prepare(`SELECT state, isOutcomeUnknown FROM ${table} ORDER BY key`).all()).toEqual([
      { state: 2, isOutcomeUnknown: 1 },
      { state: 1, isOutcomeUnknown: 0 },
    ]);
  }
  expect(wrongCounters(database)).toEqual([]);
  database.close();
});

it('divides a file in several steps, and checks the space before each copy', { tags: 'long' }, async () => {
  withDatabase(file, (database) =>
    database.exec(`WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 12000)
      INSERT INTO largeValues SELECT ${makeKey(1, 0)} * (1 + i % 3) + i, hex(zeroblob(100)) FROM n;
      PRAGMA wal_checkpoint(TRUNCATE)`),
  );
  const [target, checks] = [join(directory, 'part.db'), []];
  await copyPartition(file, 2, target, async (bytes) => void checks.push(bytes));
  expect(checks).toHaveLength(2);
  expect(statSync(target).size).toBeLessThanOrEqual(checks[1]);
  const rows = `SELECT rowid / ${makeKey(1, 0)} AS id, count(*) AS count FROM largeValues GROUP BY 1`;
  expect(withDatabase(target, (database) => database.prepare(rows).all())).toEqual([{ id: 2, count: 4000 }]);
});
