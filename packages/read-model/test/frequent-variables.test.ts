// Instances with a variable that very many have are found by the index of values, and come in the same order as ever.
import { FULL_ACCESS, makeKey } from '@grevy/protocol';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { ENTITIES } from '../src/entities/entities.js';
import { Projection } from '../src/projection/projection.js';
import { StartOrder } from '../src/entities/process-instances/start-order.js';
import type { Filter, PageRequest, SortField } from '../src/query.js';
import { countAll } from '../src/search/total.js';
import { LongSearch, readingAtMost } from '../src/storage/long-search.js';
import { openDatabase } from '../src/storage/open-database.js';
import { SCHEMA_STEPS } from '../src/storage/schema.js';
import type { Database } from '../src/storage/sqlite.js';
import { field, Scenario } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';

const INSTANCES = 60_000;
/** The oldest ones have the variable. */
const MATCHING = 15_000;
/** So far instances begin before others with lower keys. */
const BACK_MS = 40;
/** More than the search needs, and fewer than there are of either kind, with what counts them. */
const ROWS = 50_000;

interface Instance {
  readonly key: number;
  readonly startedMs: number;
  readonly state: number;
}

let database: Database;
let matching: readonly Instance[];
beforeAll(() => {
  database = openDatabase(':memory:');
  database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0);
    INSERT INTO names VALUES (1, 'order');
    INSERT INTO partitions VALUES (1, 9, 9, NULL, 0, ${BACK_MS}, 0, 9), (2, 9, 9, NULL, 0, ${BACK_MS}, 0, 9);
    BEGIN`);
  const instance = database.prepare(
    'INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents) VALUES (?, 1, 1, ?, 1, ?, 0)',
  );
  const variable = database.prepare(
    'INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since) VALUES (?, ?, 1, ?, 0, 0, 1)',
  );
  matching = Array.from({ length: INSTANCES }, (_, n) => {
    const key = makeKey(1 + (n % 2), 3 * n);
    const startedMs = 1_000 + 10 * n + ((n * 7919) % BACK_MS);
    const state = n % 3 === 0 ? 1 : 2;
    instance.run(key, startedMs, state);
    variable.run(key + 1, key, n < MATCHING ? `"paid-${n}"` : `"open-${n}"`);
    // Some have it twice.
    if (n % 5 === 0) variable.run(key + 2, key, n < MATCHING ? `"paid-${n}"` : `"open-${n}"`);
    return { key, startedMs, state };
  }).slice(0, MATCHING);
  database.exec('COMMIT');
});
afterAll(() => {
  database.close();
});

const paid: Filter = {
  kind: 'variable',
  name: 'order',
  comparison: { operator: '$like', value: '"paid-*' },
};
const newestFirst = [{ field: 'startDate', order: 'DESC' }] as const;

function keys(sort: readonly SortField[], page: PageRequest, filter = paid, rows = ROWS) {
  const found = readingAtMost(rows, () =>
    search(database, ENTITIES['process-instances'], { filter, sort, page }, FULL_ACCESS),
  );
  const { toJson } = ENTITIES['process-instances'].fields['processInstanceKey'] ?? { toJson: () => null };
  const positions = new Map(matching.map(({ key }, n) => [toJson(key), n]));
  return { ...found, keys: found.items.map((row) => positions.get(row['processInstanceKey'] ?? null)) };
}

/** Numbers of those that match, in the order of the list. */
function expected(sort: readonly SortField[], filter = (_: Instance) => true): readonly number[] {
  return matching
    .map((instance, n) => ({ ...instance, n }))
    .filter(filter)
    .sort((one, other) => {
      if (sort.length === 0) return one.key - other.key;
      const difference = sort[0]?.field === 'startDate' ? other.startedMs - one.startedMs : 0;
      return difference || other.key - one.key;
    })
    .map(({ n }) => n);
}

describe.each([
  ['newest first', newestFirst],
  ['by key', []],
  ['highest key first', [{ field: 'processInstanceKey', order: 'DESC' }]],
] as const)('%s', (_, sort) => {
  it('come page by page, wherever they are in the list', { tags: 'long' }, () => {
    const all = expected(sort);
    let page = keys(sort, { kind: 'offset', from: 0, limit: 50 });
    expect(page).toMatchObject({ totalItems: 10_000, hasMoreTotalItems: true });
    for (let from = 0; from < 200; from += 50) {
      expect(page.keys).toEqual(all.slice(from, from + 50));
      page = keys(sort, { kind: 'after', cursor: page.endCursor ?? '', limit: 50 });
    }
    expect(keys(sort, { kind: 'offset', from: 1_000, limit: 20 }).keys).toEqual(all.slice(1_000, 1_020));
  });

  it('come with other conditions', () => {
    const filter: Filter = { kind: 'all', filters: [field('state', 'COMPLETED'), paid] };
    const all = expected(sort, ({ state }) => state === 1);
    expect(keys(sort, { kind: 'offset', from: 0, limit: 50 }, filter).keys).toEqual(all.slice(0, 50));
  });
});

it('follow a second sort field if they began at the same time', { tags: 'long' }, () => {
  const moments = matching.map(({ startedMs }) => startedMs - (startedMs % 100));
  const all = [...matching.keys()].sort(
    (one, other) =>
      moments[other] - moments[one] || (other % 7) - (one % 7) || matching[other].key - matching[one].key,
  );
  database.exec(`BEGIN; UPDATE partitions SET startsBackMs = 100;
    UPDATE processInstances SET startedMs = startedMs - startedMs % 100, endedMs = key % ${makeKey(1, 0)} / 3 % 7`);
  onTestFinished(() => database.exec('ROLLBACK'));
  const sort = [...newestFirst, { field: 'endDate', order: 'DESC' }];
  const first = keys(sort, { kind: 'offset', from: 0, limit: 15 }, paid, Infinity);
  const second = keys(sort, { kind: 'after', cursor: first.endCursor, limit: 15 }, paid, Infinity);

  expect([...first.keys, ...second.keys]).toEqual(all.slice(0, 30));
});

it.each([
  ['newest first', newestFirst],
  ['newest first, and then by key', [...newestFirst, { field: 'processInstanceKey', order: 'DESC' }]],
  ['highest key first', [{ field: 'processInstanceKey', order: 'DESC' }]],
])('come again on the page before, %s', { tags: 'long' }, (_, sort) => {
  const { startCursor } = keys(sort, { kind: 'offset', from: 20, limit: 20 });
  expect(keys(sort, { kind: 'before', cursor: startCursor, limit: 10 }, paid, Infinity).keys).toEqual(
    expected(sort).slice(10, 20),
  );
});

it('are counted once each', () => {
  const count = (filter: Filter) => countAll(database, ENTITIES['process-instances'], filter, FULL_ACCESS);
  expect(count(paid)).toBe(MATCHING);
  expect(count({ kind: 'all', filters: [field('state', 'COMPLETED'), paid] })).toBe(MATCHING / 3);
});

it(
  'an order that the keys do not tell takes long, as it does where a clock was set back by hours',
  { tags: 'long' },
  () => {
    const page = { kind: 'offset', from: 0, limit: 50 } as const;
    expect(() => keys([{ field: 'endDate', order: 'DESC' }], page)).toThrow(LongSearch);
    database.exec('BEGIN; UPDATE partitions SET startsBackMs = 3600000');
    expect(() => keys(newestFirst, page)).toThrow(LongSearch);
    database.exec('ROLLBACK');
  },
);

describe('how far starts go back', () => {
  let stored: Database;
  let order: StartOrder;
  beforeEach(() => {
    stored = openDatabase(':memory:');
    order = new StartOrder(stored, 1);
  });
  const begin = (...starts: readonly (readonly [counter: number, startedMs: number])[]) => {
    const rows = starts.map(([counter, startedMs]) => ({ key: makeKey(1, counter), startedMs }));
    for (const { key, startedMs } of rows) {
      stored
        .prepare(
          `INSERT OR REPLACE INTO processInstances (key, definition, process, startedMs, since, state, incidents)
           VALUES (?, 1, 1, ?, 1, 0, 0)`,
        )
        .run(key, startedMs);
    }
    order.add(rows);
    return order.backMs;
  };

  it('is known while instances begin', () => {
    expect(begin([1, 100], [2, 100], [3, 150])).toBe(0);
    // A clock that is set back, and then one that goes on.
    expect(begin([4, 120])).toBe(30);
    expect(begin([5, 130], [6, 400])).toBe(30);
  });

  it('is known when one is found later, or its start is', () => {
    expect(begin([1, 100], [5, 200], [9, 0])).toBe(0);
    expect(begin([3, 150])).toBe(0);
    expect(begin([9, 300])).toBe(0);
    expect(begin([4, 220])).toBe(20);
    expect(begin([2, 90])).toBe(30);
  });

  it('is kept with the records', { tags: 'long' }, () => {
    const scenario = new Scenario();
    scenario.deploy('process order\n  start: startEvent\n  wait: userTask\n  f1: start -> wait');
    const startsBack = () => scenario.database.prepare('SELECT startsBackMs FROM partitions').get();
    scenario.create('order');
    scenario.catchUp();
    expect(startsBack()).toEqual({ startsBackMs: 0 });
    // After a restart, and with a clock that was set back.
    scenario.projection = new Projection(scenario.database, 1);
    scenario.engine.now -= 700;
    scenario.create('order');
    scenario.catchUp();
    expect(startsBack()).toEqual({ startsBackMs: 700 });
  });

  it('is found in a read model of an older version', () => {
    const older = SCHEMA_STEPS.slice(0, 6).join('\n');
    const database = openDatabase(':memory:', [older]);
    database.exec('INSERT INTO partitions VALUES (1, 9, 9, NULL, 0), (2, 9, 9, NULL, 0), (3, 9, 9, NULL, 0)');
    const starts = [
      [1, 500],
      [1, 470],
      [1, 0],
      [1, 490],
      [2, 100],
      [2, 300],
    ] as const;
    for (const [counter, [partition, startedMs]] of starts.entries()) {
      database
        .prepare(
          `INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents)
           VALUES (?, 1, 1, ?, 1, 0, 0)`,
        )
        .run(makeKey(partition, counter), startedMs);
    }
    database.exec(SCHEMA_STEPS.slice(6).join('\n'));
    expect(database.prepare('SELECT startsBackMs FROM partitions').all()).toEqual([
      { startsBackMs: 30 },
      { startsBackMs: 0 },
      { startsBackMs: 0 },
    ]);
  });
});
