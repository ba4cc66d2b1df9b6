// A search finds the same rows in a large history, whichever plan it takes there.
// @module-tag long
import { FULL_ACCESS as access, keyToText, makeKey } from '@grevy/protocol';
import { compared, field } from '@grevy/test-support/read-model/scenario';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MAX_COUNTED_ROWS, MAX_OPTIONAL_TOTAL } from '../src/limits.js';
import { openDatabase } from '../src/storage/open-database.js';
import { RequestHandler } from '../src/thread/request-handler.js';
import { decodeResult } from '../src/thread/decode-result.js';

const COUNT = 30_000;
const keyOf = (n: number) => keyToText(makeKey(1, 4 * n));
/** Instance `n` begins at a moment that it shares with its neighbour. Those up to `PAID` have a frequent value. */
const PAID = 12_000;
const numbers = Array.from({ length: COUNT }, (_, index) => index + 1);

let database;
beforeAll(() => {
  database = openDatabase(':memory:');
  database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0);
    INSERT INTO elements (id, definition, elementId) VALUES (1, 1, 'even'), (2, 1, 'odd');
    INSERT INTO names VALUES (1, 'status'), (2, 'item');
    INSERT INTO partitions VALUES (1, 9, 9, NULL, 0, 0, 0, 9);
    CREATE TEMP TABLE numbers AS WITH RECURSIVE up (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM up WHERE n < ${COUNT})
      SELECT n, ${makeKey(1, 0)} + 4 * n AS k FROM up;
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents, businessId)
      SELECT k, 1, 1, 1000 + n / 2, 1, 1 + n % 2, 0, 'B-' || n FROM numbers;
    INSERT INTO elementInstances (key, instance, element, type, state, startedMs, since, incidents, cardinality)
      SELECT k + 1, k, 1 + n % 2, 1, 1, 1000 + n / 2, 1, 0, 0 FROM numbers;
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT k + 2, k, 1, iif(n <= ${PAID}, '"paid-', '"open-') || n || '"', 0, 0, 1 FROM numbers;
    INSERT INTO variables (key, instance, scope, name, value, isTruncated, changedMs, since)
      SELECT k + 3, k, k + 1, 2, n % 2, 0, 0, 1 FROM numbers`);
});
afterAll(() => database.close());

function search(entity: string, filter, query = {}) {
  const page = { kind: 'offset', from: 0, limit: 5 };
  const request = { kind: 'search', entity, query: { filter, sort: [], page, ...query }, access };
  const found = decodeResult(request, new RequestHandler('', () => database).to({ kind: 'long', request }));
  return { ...found, keys: found.items.map(({ processInstanceKey }) => processInstanceKey) };
}

const all = (...filters) => ({ kind: 'all', filters });
const like = (value: string) => ({ operator: '$like', value });
const status = (pattern: string) => ({ kind: 'variable', name: 'status', comparison: like(pattern) });
const startedBefore = (n: number) =>
  compared('startDate', { operator: '$lt', value: new Date(1000 + n / 2).toISOString() });
const isOdd = (n: number) => n % 2 === 1;
const ODD = field('elementId', 'odd');
const valueLike = (pattern: string, path?: string) => ({ kind: 'value', path, comparison: like(pattern) });

it.each([
  [ODD, isOdd],
  [compared('elementId', { operator: '$neq', value: 'odd' }), (n) => !isOdd(n)],
  [all(startedBefore(300), ODD), (n) => n < 300 && isOdd(n)],
  [all(field('processDefinitionKey', keyToText(1)), ODD), isOdd],
  [all(startedBefore(9_000), field('businessId', 'B-7')), (n) => n === 7],
  [all(startedBefore(9_000), compared('businessId', like('B-7??'))), (n) => n >= 700 && n < 800],
  [all(startedBefore(300), valueLike('B-*')), (n) => n < 300],
  [compared('elementId', { operator: '$notIn', value: ['odd', 'other'] }), (n) => !isOdd(n)],
  [field('hasElementInstanceIncident', false), () => true],
  [compared('elementInstanceState', { operator: '$neq', value: 'NO_STATE' }), () => true],
  [
    all(startedBefore(300), {
      kind: 'variable',
      name: 'status',
      comparison: { operator: '$neq', value: '"paid-7"' },
    }),
    (n) => n < 300 && n !== 7,
  ],
  [valueLike('*aid-*', 'status'), (n) => n <= PAID],
  [valueLike('*en-29*', 'status'), (n) => n >= 29_000 && n < COUNT],
])('finds and counts the instances of filter %#', (filter, matches) => {
  const expected = numbers.filter(matches);
  expect(search('process-instances', filter)).toMatchObject({
    keys: expected.slice(0, 5).map(keyOf),
    totalItems: Math.min(expected.length, MAX_COUNTED_ROWS),
    hasMoreTotalItems: expected.length > MAX_COUNTED_ROWS,
  });
});

describe('a total that the caller only shows', () => {
  const optional = (filter, page = { kind: 'offset', from: 0, limit: 5 }) =>
    search('process-instances', filter, { isTotalOptional: true, page });

  it('stops early, but not before the end of the page', () => {
    expect(optional(status('"paid-*'))).toMatchObject({
      totalItems: MAX_OPTIONAL_TOTAL,
      hasMoreTotalItems: true,
    });
    const late = { kind: 'offset', from: MAX_OPTIONAL_TOTAL, limit: 5 };
    expect(optional(status('"paid-*'), late).totalItems).toBe(MAX_OPTIONAL_TOTAL + 5);
  });

  it('is exact after a cursor', () => {
    const filter = status('"paid-1*');
    const page = { kind: 'after', cursor: optional(filter).endCursor, limit: 5 };
    const totalItems = numbers.filter((n) => n <= PAID && String(n).startsWith('1')).length;
    expect(optional(filter, page)).toMatchObject({ totalItems, hasMoreTotalItems: false });
  });

  it('is exact for the middle of a value, if the variables are cheap to read', () => {
    const totalItems = numbers.filter((n) => n <= PAID && String(n).endsWith('77')).length;
    expect(optional(status('*aid-*77"'))).toMatchObject({ totalItems, hasMoreTotalItems: false });
  });
});

it('finds element instances by a frequent local variable', () => {
  const item = { kind: 'variable', name: 'item', comparison: { operator: '$eq', value: '0' } };
  expect(search('element-instances', item).keys).toEqual([2, 4, 6, 8, 10].map(keyOf));
});

it('sorts many instances by their state, and many element instances by their element', () => {
  const sorted = (entity: string, name: string) =>
    search(entity, startedBefore(COUNT), { sort: [{ field: name, order: 'DESC' }] }).keys;
  const lastOdd = [1, 3, 5, 7, 9].map((n) => keyOf(COUNT - n));
  expect(sorted('process-instances', 'state')).toEqual(lastOdd);
  expect(sorted('element-instances', 'elementId')).toEqual(lastOdd);
});

describe('a frequent value', () => {
  const sort = [{ field: 'startDate', order: 'DESC' }];
  const newest = (filter, query = {}) => search('process-instances', filter, { sort, ...query });

  it('has a next page that lies far behind the cursor', () => {
    const { endCursor: cursor } = newest(all());
    const page = { kind: 'after', cursor, limit: 2 };
    const paid = [PAID, PAID - 1].map(keyOf);
    expect(newest(status('"paid-*'), { page }).keys).toEqual(paid);
    const byKey = [{ field: 'processInstanceKey', order: 'DESC' }];
    const after = { ...page, cursor: newest(all(), { sort: byKey }).endCursor };
    expect(newest(status('"paid-*'), { sort: byKey, page: after }).keys).toEqual(paid);
  });

  it('has an instance with an unknown start as its oldest', () => {
    const setStart = (ms: number) =>
      database.exec(`UPDATE processInstances SET startedMs = ${ms} WHERE businessId = 'B-${PAID}'`);
    setStart(0);
    const { keys } = newest(status('"paid-*'));
    setStart(1000 + PAID / 2);
    expect(keys).toEqual([1, 2, 3, 4, 5].map((n) => keyOf(PAID - n)));
  });
});

it.each([
  ['few', field('businessId', 'B-7'), 1],
  ['many', all(), MAX_COUNTED_ROWS],
])('reads the variables that a masked search for %s instances needs', (_, filter, totalItems) => {
  const neededFor = { kind: 'process-instances', filter };
  expect(search('variables', compared('value', like('*aid-*')), { neededFor }).totalItems).toBe(totalItems);
});
