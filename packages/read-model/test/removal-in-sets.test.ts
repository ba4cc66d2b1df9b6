// Retention removes many instances with each statement, bounds its transactions by rows, and leaves free pages to a load.
import { keyFromText } from '@grevy/protocol';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, it, onTestFinished } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { TABLE_RULES } from '../src/entities/table-rules.js';
import {
  BUSY_CLEANUP_PAUSE_MS,
  BUSY_REMOVAL_SHARE,
  BYTES_PER_REMOVED_ROW,
  LOAD_WINDOW_MS,
  MAX_REMOVAL_MS,
  ROWS_PER_REMOVAL,
} from '../src/limits.js';
import { Projection } from '../src/projection/projection.js';
import { Cleanup } from '../src/retention/cleanup.js';
import { removeExpired } from '../src/retention/remove-expired.js';
import { INSTANCE_DELETIONS, removeInstances } from '../src/retention/remove-instances.js';
import { openDatabase } from '../src/storage/open-database.js';
import { pragma } from '../src/storage/pragma.js';
import { wrongCounters } from './support/stored-truth.js';

const DAY_MS = 86_400_000;
const RETENTION = { afterEndMs: DAY_MS, ofProcess: {} };

function withOrders(count: number) {
  const scenario = new Scenario();
  const { database, projection } = scenario;
  onTestFinished(() => database.close());
  scenario.deploy('process order\n  start: startEvent\n  end: endEvent\n  f1: start -> end');
  const add = (more: number, variables = '{"a":1}') => {
    const keys = Array.from({ length: more }, () => keyFromText(scenario.create('order', variables)));
    scenario.catchUp();
    return keys;
  };
  const keys = add(count);
  const disk = { writeMs: 0, spentMs: 0 };
  const settings = { retention: RETENTION, followsWallClock: true };
  const cleanup = new Cleanup(projection, settings, { monotonicMs: () => disk.spentMs });
  const write = () => {
    projection.write();
    disk.spentMs += disk.writeMs;
  };
  const startMs = projection.recordTimeMs + 2 * DAY_MS;
  return {
    database,
    projection,
    keys,
    add,
    disk,
    periodMs: cleanup.periodMs,
    step: (afterMs = 0) => cleanup.step(startMs + afterMs, write),
    left: () => database.prepare('SELECT count(*) AS count FROM processInstances').get().count,
  };
}

it('writes with as many statements for a hundred instances as for one', { tags: 'long' }, () => {
  const statementsFor = (count: number) => {
    const { database, left } = withOrders(count);
    let statements = 0;
    const prepare = (sql: string) => {
      const statement = database.prepare(sql);
      return {
        get: (...values) => statement.get(...values),
        all: (...values) => statement.all(...values),
        run: (...values) => ((statements += 1), statement.run(...values)),
      };
    };
    const projection = new Projection({ ...database, prepare }, 1);
    removeExpired(projection, RETENTION, projection.recordTimeMs + 2 * DAY_MS);
    projection.write();
    expect([left(), wrongCounters(database)]).toEqual([0, []]);
    return statements;
  };

  const forOne = statementsFor(1);
  expect(forOne).toBeGreaterThan(INSTANCE_DELETIONS.length);
  expect(statementsFor(100)).toBe(forOne);
});

it('finds the rows of a set without scanning a table', () => {
  const database = openDatabase(':memory:');
  const scans = INSTANCE_DELETIONS.flatMap((sql) => database.prepare(`EXPLAIN QUERY PLAN ${sql}`).all('[1]'))
    .map(({ detail }) => detail)
    .filter((detail) => detail.startsWith('SCAN') && !detail.includes('VIRTUAL TABLE'));
  expect(scans).toEqual([]);
});

/** Each gives the variable `?1` of the instance `?2` a size of `?3` rows. */
const NUMBERS = 'WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < ?3)';
const GROWTHS = {
  variables: `${NUMBERS} INSERT INTO variables (instance, name, value, isTruncated, changedMs, since) SELECT ?2, 1, '1', 0, 0, 1 FROM n`,
  'former values': `${NUMBERS} INSERT INTO formerValues (variable, since, changedMs, value, isTruncated) SELECT ?1, i, 0, '1', 0 FROM n`,
  'a large value': `INSERT INTO largeValues SELECT ?1, zeroblob(?3 * ${BYTES_PER_REMOVED_ROW})`,
};

function grow({ database, keys }, growth: string, shares: readonly number[]): void {
  database.exec('UPDATE variables SET isTruncated = 1');
  for (const [index, share] of shares.entries()) {
    const { key } = database.prepare('SELECT key FROM variables WHERE instance = ?').get(keys[index]);
    database.prepare(growth).run(key, keys[index], share * ROWS_PER_REMOVAL);
  }
}

tableTest(Object.entries(GROWTHS))('takes fewer instances into a step if they have %s', (_, growth) => {
  const orders = withOrders(5);
  grow(orders, growth, [0.4, 0.4, 1.1]);

  const leftAfterSteps = [1, 2, 3].map(() => (orders.step(), orders.left()));

  expect(leftAfterSteps).toEqual([3, 2, 0]);
});

it(
  'removes more rows in a step than were written since the one before, and then lets the records through',
  { tags: 'long' },
  () => {
    const orders = withOrders(4);
    grow(orders, GROWTHS['a large value'], [0.52, 0.52, 0.52, 0.52]);
    expect(orders.step()).toBeLessThan(BUSY_CLEANUP_PAUSE_MS);
    expect(orders.left()).toBe(3);

    orders.add(1, JSON.stringify({ text: 'x'.repeat(0.05 * ROWS_PER_REMOVAL * BYTES_PER_REMOVED_ROW) }));

    expect(orders.step()).toBe(BUSY_CLEANUP_PAUSE_MS);
    expect(orders.left()).toBe(2);
  },
);

it(
  'removes smaller sets while their removal is slow, so that records and searches do not wait for it',
  { tags: 'long' },
  () => {
    const orders = withOrders(60);
    grow(orders, GROWTHS['a large value'], Array(60).fill(0.06));
    const removedIn = (writeMs: number) => {
      const before = orders.left();
      orders.disk.writeMs = writeMs;
      orders.step();
      return before - orders.left();
    };

    const durations = [4, 1, 100, 0, 0, 0, 0, 0].map((factor) => factor * MAX_REMOVAL_MS);

    expect(durations.map(removedIn)).toEqual([16, 4, 4, 1, 3, 6, 13, 13]);
  },
);

it('removes a backlog in small steps while a few records arrive, and at full speed after they have stopped', () => {
  const orders = withOrders(12);
  grow(orders, GROWTHS['a large value'], Array(12).fill(0.4 * BUSY_REMOVAL_SHARE));
  orders.step(-2 * DAY_MS);
  orders.add(1);

  const busy = [0, 1].map((index) => [orders.step(orders.periodMs + index), orders.left()]);
  orders.step(orders.periodMs + 2 * LOAD_WINDOW_MS);

  expect(busy).toEqual([
    [BUSY_CLEANUP_PAUSE_MS, 11],
    [BUSY_CLEANUP_PAUSE_MS, 9],
  ]);
  expect(orders.left()).toBe(0);
});

it('keeps the free pages that a load will fill, and releases them soon after that load has stopped', () => {
  const { database, step, periodMs } = withOrders(0);
  const freePages = () => pragma(database, 'freelist_count');
  step();
  database.exec(`INSERT INTO largeValues VALUES (1, zeroblob(3000000)); DELETE FROM largeValues;
    INSERT INTO partitions (id, position, recordTimeMs, isRestoring) VALUES (2, 100000, 0, 0)`);
  const freed = freePages();

  expect(step(periodMs)).toBe(LOAD_WINDOW_MS);
  expect(freePages()).toBe(freed);

  let [afterMs, pauseMs] = [periodMs, LOAD_WINDOW_MS];
  while (pauseMs <= LOAD_WINDOW_MS) pauseMs = step((afterMs += pauseMs));
  expect(freePages()).toBeLessThan(freed / 10);
  expect(afterMs).toBeLessThan(periodMs + 2 * LOAD_WINDOW_MS);
  expect(afterMs + pauseMs).toBe(2 * periodMs);
});

it('leaves the same rows as removing the instances one by one', { tags: 'long' }, () => {
  const rowsAfter = (setsOf: (keys: number[]) => number[][]) => {
    const scenario = new Scenario();
    const { database, projection, engine } = scenario;
    scenario.deploy(`
process caller
  start: startEvent
  call: callActivity calls=called
  f1: start -> call
process called
  begin: startEvent
  charge: serviceTask type=charge
  f2: begin -> charge`);
    const callers = [1, 2, 3].map((id) => keyFromText(scenario.create('caller', `{"iban":"DE021${id}"}`)));
    for (const _ of callers)
      engine.send('JOB', 'FAIL', scenario.activate('charge'), { retries: 0, errorMessage: 'no card' });
    for (const key of callers) engine.send('PROCESS_INSTANCE', 'CANCEL', key, {});
    scenario.catchUp();
    const called = database
      .prepare('SELECT key FROM processInstances WHERE parent > 0 ORDER BY parent')
      .all();
    const receivers = { 1: [0, 1], 2: [1, 2] };
    for (const [message, indexes] of Object.entries(receivers)) {
      const shown = scenario.search('process-instances').items.map((row) => row.processInstanceKey);
      const keys = indexes.map((index) => shown.find((text) => keyFromText(text) === callers[index]));
      database
        .prepare("INSERT INTO messages VALUES (?, 'paid', '', '', '', 0, 0, NULL, ?, NULL)")
        .run(Number(message), JSON.stringify(keys.map((processInstanceKey) => ({ processInstanceKey }))));
      for (const index of indexes) {
        database
          .prepare("INSERT INTO correlations VALUES (NULL, 1, ?, ?, 1, 1, 'start', 'paid', '', 0)")
          .run(Number(message), callers[index]);
      }
    }

    for (const set of setsOf([callers[0], callers[1], called[0].key])) {
      removeInstances(projection.tables, set);
      projection.write();
    }

    expect(wrongCounters(database)).toEqual([]);
    return Object.fromEntries(
      Object.keys(TABLE_RULES).map((table) => [table, database.prepare(`SELECT * FROM ${table}`).all()]),
    );
  };

  const rows = rowsAfter((keys) => [keys]);

  expect(rows).toEqual(rowsAfter((keys) => keys.map((key) => [key])));
  expect(rows).toMatchObject({ messages: [{ key: 2 }], causes: [{}], removedCallers: [{}] });
  expect(JSON.parse(rows.messages[0].receivers)).toHaveLength(1);
});
