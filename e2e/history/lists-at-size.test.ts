// Lists that SQLite would sort row by row give the same pages when they are put together in another way.
// Its threads run built code.
import { FULL_ACCESS } from '@grevy/protocol';
import { startReadModel } from '@grevy/read-model';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SYSTEM_RUNTIME } from '../../packages/runtime/src/index.js';
import { ENTITIES } from '../../packages/read-model/src/entities/entities.js';
import {
  MAX_QUICKLY_READ_ROWS,
  MAX_TRIED_ROWS,
  MIN_GROUPED_ROWS,
} from '../../packages/read-model/src/limits.js';
import type { Filter, Row, SortField } from '../../packages/read-model/src/query.js';
import { recount } from '../../packages/read-model/src/restoring/recount.js';
import { find } from '../../packages/read-model/src/search/search.js';
import { LongSearch, quickly } from '../../packages/read-model/src/storage/long-search.js';
import { openDatabase } from '../../packages/read-model/src/storage/open-database.js';
import type { Database } from '../../packages/read-model/src/storage/sqlite.js';
import { compared, EVERYTHING, field } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';

const INSTANCES = 2 * MIN_GROUPED_ROWS;

let directory: string;
let database: Database;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'read-model-lists-'));
  database = openDatabase(join(directory, 'read-model.db'));
  // Seven versions of three processes; the names of two are the same, and one has none.
  database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a'), (2, 'invoice', 'a'), (3, 'audit', 'b');
    INSERT INTO names VALUES (1, 'country');
    INSERT INTO definitions (key, process, version, name, resourceName, isDeleted) VALUES
      (1, 1, 1, 'Order', '', 0), (2, 1, 2, 'Order', '', 0), (3, 2, 1, 'Bill', '', 0), (4, 2, 2, 'Order', '', 0),
      (5, 3, 1, NULL, '', 0), (6, 3, 2, 'Änderung', '', 0), (7, 3, 3, 'audit', '', 0);
    BEGIN`);
  const instance = database.prepare(
    'INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents) VALUES (?, ?, ?, ?, 1, ?, 0)',
  );
  const variable = database.prepare(
    'INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since) VALUES (?, ?, 1, ?, 0, 0, 1)',
  );
  for (let n = 0; n < INSTANCES; n += 1) {
    const definition = 1 + ((n * 7919) % 7);
    instance.run(10 + 2 * n, definition, [1, 1, 2, 2, 3, 3, 3][definition - 1] ?? 1, (n * 31) % 997, n % 2);
    variable.run(11 + 2 * n, 10 + 2 * n, n % 3 === 0 ? '"LU"' : '"DE"');
  }
  // A search takes its total from the counters, and reads a list by groups only if that total is high.
  recount(database);
  database.exec('COMMIT');
});
afterAll(() => {
  database.close();
  rmSync(directory, { recursive: true });
});

const instances = ENTITIES['process-instances'];
const keysOf = (rows: readonly Row[]) => rows.map((row) => row['processInstanceKey']);

function page(sort: readonly SortField[], filter: Filter, range: object) {
  return search(
    database,
    instances,
    {
      filter,
      sort,
      page: { kind: 'offset', from: 0, limit: 60, ...range } as never,
    },
    FULL_ACCESS,
  );
}

describe.each([
  ['name', 'ASC'],
  ['name', 'DESC'],
  ['id', 'ASC'],
  ['version', 'DESC'],
  ['state', 'ASC'],
  ['state', 'DESC'],
] as const)('instances by the %s of their process, %s', (by, order) => {
  const names = {
    name: 'processDefinitionName',
    id: 'processDefinitionId',
    version: 'processDefinitionVersion',
    state: 'state',
  };
  const sort: readonly SortField[] = [
    { field: names[by], order },
    { field: 'startDate', order: 'DESC' },
  ];
  // Without an index of its own, SQLite sorts the list itself.
  const sortedBySqlite = (filter: Filter) =>
    search(
      database,
      { ...instances, groupedBy: [] },
      {
        filter,
        sort,
        page: { kind: 'offset', from: 0, limit: INSTANCES },
      },
      FULL_ACCESS,
    );

  it.each([
    ['all', EVERYTHING],
    ['running ones', field('state', 'ACTIVE')],
  ])('%s come in the order of SQLite, page by page and backwards', (_, filter) => {
    const expected = keysOf(sortedBySqlite(filter).items);
    const found: unknown[] = [];
    const cursors: unknown[] = [];
    let next = page(sort, filter, {});
    while (next.items.length > 0) {
      found.push(...keysOf(next.items));
      cursors.push(next.startCursor);
      next = page(sort, filter, { kind: 'after', cursor: next.endCursor });
    }
    expect(found).toEqual(expected);
    const before = page(sort, filter, { kind: 'before', cursor: cursors[3] });
    expect(keysOf(before.items)).toEqual(expected.slice(120, 180));
    expect(keysOf(page(sort, filter, { from: 777 }).items)).toEqual(expected.slice(777, 837));
    expect(keysOf(page(sort, filter, { limit: 2 }).items)).toEqual(expected.slice(0, 2));
  });
});

it('finds an entity by its key among many', () => {
  expect(find(database, instances, '12', FULL_ACCESS)?.['processInstanceKey']).toBe('12');
});

describe('where many rows have to be read', () => {
  /** Some of the rows that are counted come in between calls. */
  const MANY = 2 * MAX_QUICKLY_READ_ROWS;
  const sorted = {
    filter: EVERYTHING,
    sort: [{ field: 'errorMessage', order: 'ASC' }],
    page: { kind: 'offset', from: 0, limit: 2 },
  } as const;

  beforeAll(() => {
    database.exec(`
      WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${MANY})
      INSERT INTO jobs (key, instance, elementInstance, element, type, createdMs, updatedMs, state, phase, retries, worker,
        errorMessage)
      SELECT n, 10, 10, 1, 1, 0, 0, 1, 4, 0, '', 'error ' || (1000000 - n) FROM numbers`);
  });

  it.each([
    ['to sort them', sorted],
    ['to try them', { ...sorted, sort: [], filter: field('worker', 'nobody') }],
    [
      'to find those like a pattern',
      { ...sorted, sort: [], filter: compared('errorMessage', { operator: '$like', value: '*nothing*' }) },
    ],
    ['to leave them out', { ...sorted, sort: [], page: { kind: 'offset', from: MANY - 1, limit: 2 } }],
  ] as const)('%s, a search is refused where others wait, and finds the same elsewhere', async (_, query) => {
    const searched = () => search(database, ENTITIES.jobs, query, FULL_ACCESS);
    expect(() => quickly(searched)).toThrow(LongSearch);

    const { readModel, close } = await startReadModel({ directory, runtime: SYSTEM_RUNTIME });
    const results: string[] = [];
    const long = readModel.search('jobs', query, FULL_ACCESS).then((page) => {
      results.push('long');
      return page;
    });
    const quick = readModel.find('process-instances', '12', FULL_ACCESS).then(() => results.push('quick'));
    const [{ items }] = await Promise.all([long, quick]);
    expect(items).toEqual(searched().items);
    expect(results).toEqual(['quick', 'long']);
    await close();
  });
});

describe('instances that have what many have', () => {
  const first = 1_000_000;
  const [count, old] = [MAX_QUICKLY_READ_ROWS, 1.5 * MAX_TRIED_ROWS];
  const startsWith = (text: string): Filter => ({
    kind: 'variable',
    name: 'order',
    comparison: { operator: '$like', value: `"${text}*` },
  });
  const newest = [{ field: 'startDate', order: 'DESC' }] as const;

  beforeAll(() => {
    // The oldest ones are of one kind, the others of another.
    database.exec(`
      INSERT INTO names VALUES (2, 'order');
      WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
      INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents)
      SELECT ${first} + 2 * n, 1, 1, 10000 + n, 1, 1, 0 FROM numbers;
      INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT key + 1, key, 2, iif(startedMs <= ${10_000 + old}, '"old-', '"new-') || startedMs || '"', 0, 0, 1
      FROM processInstances WHERE key > ${first};
      INSERT INTO elements (id, definition, elementId) VALUES (1, 1, 'pay');
      INSERT INTO elementInstances (key, instance, element, type, startedMs, since, state, incidents, cardinality)
      SELECT key + 1, key, 1, 1, 0, 1, 2, 0, 0 FROM processInstances WHERE key > ${first}`);
  });

  it.each([
    ['old', old, { totalItems: old, hasMoreTotalItems: false }],
    ['new', count, { totalItems: 10_000, hasMoreTotalItems: true }],
  ])('are found soon by a variable, wherever they are in the list: %s ones', (kind, last, total) => {
    const found = quickly(() => page(newest, startsWith(kind), { limit: 3 }));
    expect(keysOf(found.items)).toEqual([0, 1, 2].map((n) => String(first + 2 * (last - n))));
    expect(found).toMatchObject(total);
    const next = page(newest, startsWith(kind), { kind: 'after', cursor: found.endCursor, limit: 2 });
    expect(keysOf(next.items)).toEqual([3, 4].map((n) => String(first + 2 * (last - n))));
  });

  it('are found soon by the state of an element', () => {
    const running = field('state', 'ACTIVE');
    const withCancelled = [field('elementId', 'pay'), field('elementInstanceState', 'TERMINATED')];
    const found = quickly(() => page(newest, { kind: 'all', filters: [running, ...withCancelled] }, {}));
    expect(found.items).toEqual([]);
  });
});
