// A search reads only the rows that its period or another selective condition leaves, and every plan gives the same result.
import { FULL_ACCESS, keyToText, listedTenants, makeKey } from '@grevy/protocol';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ENTITIES } from '../src/entities/entities.js';
import { decodePage } from '../src/search/rows.js';
import { searchNeededRows } from '../src/search/needed-rows.js';
import { beginQuery, isScanning, readingAtMost } from '../src/storage/long-search.js';
import { openDatabase } from '../src/storage/open-database.js';
import { compared, field } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';

const [DAYS, PER_DAY, DAY_MS] = [120, 200, 86_400_000];
const NUMBERS = Array.from({ length: DAYS * PER_DAY }, (_, n) => n);
/** Far fewer than the history has instances. */
const ROWS = 4_500;
const keyOf = (n: number) => makeKey(1, 10 * n + 10);

let database;
beforeAll(() => {
  database = openDatabase(':memory:');
  const variable = (name: number, value: string) => `
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT key + ${name}, key, ${name}, ${value}, 0, 0, 1 FROM (SELECT key, since AS n FROM processInstances)`;
  database.exec(`
    INSERT INTO partitions (id, position, recordTimeMs, isRestoring) VALUES (1, 1, 1, 0);
    INSERT INTO processes VALUES (1, 'order', 'a'), (2, 'return', 'b');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0), (2, 2, 1, '', 0);
    INSERT INTO elements (id, definition, elementId) VALUES (1, 1, 'pack'), (2, 1, 'check');
    INSERT INTO names VALUES (1, 'customer'), (2, 'email'), (3, 'total');
    WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${NUMBERS.length})
    INSERT INTO processInstances (key, definition, process, startedMs, endedMs, since, state, incidents, tags)
      SELECT ${keyOf(0)} + 10 * n, 1 + (n % 101 = 0), 1 + (n % 101 = 0), 1 + n * ${DAY_MS / PER_DAY},
        iif(n % 97, 2 + n * ${DAY_MS / PER_DAY}, NULL), n, n % 97 > 0, 0, iif(n % 2, '["web"]', '["shop"]') FROM numbers;
    ${variable(1, `json_object('note', hex(zeroblob(32)), 'street', 's' || (n % 1000), 'city', 'c' || (n % 3))`)};
    ${variable(2, `json_quote((n * 7919 % 100000) || '@' || iif(n % 5, 'a', hex(zeroblob(32))))`)};
    ${variable(3, 'n % 500')};
    INSERT INTO elementInstances (key, instance, element, type, startedMs, since, state, incidents, cardinality)
      SELECT key + 4, key, 1 + (since % 4 = 0), 0, startedMs, 1, 1, 0, 0 FROM processInstances;
    INSERT INTO userTasks (key, instance, elementInstance, element, createdMs, state, priority)
      SELECT key + 5, key, key + 4, 1, startedMs, 1, 50 FROM processInstances`);
});
afterAll(() => database.close());

const all = (...filters) => ({ kind: 'all', filters });
const value = (path, operator, value, isDeep = false) => ({
  kind: 'value',
  path,
  isDeep,
  comparison: { operator, value },
});
const variable = (name, operator, value) => ({ kind: 'variable', name, comparison: { operator, value } });
const days = (name: string, from: number, until: number) =>
  all(
    compared(name, { operator: '$gte', value: new Date(from * DAY_MS).toISOString() }),
    compared(name, { operator: '$lt', value: new Date(until * DAY_MS).toISOString() }),
  );
const isIn = (from: number, until: number) => (n) => n >= from * PER_DAY && n < until * PER_DAY;

/** Each with its filter, and with the same rule for the number of an instance. */
const SELECTIVE = {
  'a day of the start': [days('startDate', 60, 61), isIn(60, 61)],
  'a day of the end': [days('endDate', 3, 4), (n) => isIn(3, 4)(n) && n % 97 > 0],
  'the running ones': [field('state', 'ACTIVE'), (n) => n % 97 === 0],
  'a small process': [field('processDefinitionId', 'return'), (n) => n % 101 === 0],
  'a rare value': [variable('total', '$eq', '7'), (n) => n % 500 === 7],
};
const TERMS = {
  'a rare field': [value('customer.street', '$in', ['s7']), (n) => n % 1000 === 7],
  'a frequent field': [value('customer.city', '$in', ['c1']), (n) => n % 3 === 1],
  'a value at any depth': [value(undefined, '$in', ['s50'], true), (n) => n % 1000 === 50],
  'a pattern': [variable('email', '$like', '*77*'), (n) => String((n * 7919) % 100_000).includes('77')],
  'a comparison': [value('total', '$gt', '100'), (n) => n % 500 > 100],
  'a negation': [variable('total', '$neq', '3'), (n) => n % 500 !== 3],
  'a tag as a value': [value(undefined, '$like', 'we*'), (n) => n % 2 === 1],
};
const OTHERS = {
  'an element': [field('elementId', 'check'), (n) => n % 4 === 0],
  'most days': [days('startDate', 5, 118), isIn(5, 118)],
  'the ended ones': [field('state', 'COMPLETED'), (n) => n % 97 > 0],
  'a whole value': [variable('total', '$in', ['1', '2', '3', '4', '5']), (n) => n % 500 >= 1 && n % 500 <= 5],
  'no such variable': [variable('total', '$exists', false), () => false],
};

function newest(
  filter,
  { kind = 'process-instances', from = 0, access = FULL_ACCESS, file = database, ...more } = {},
) {
  const sort = [{ field: kind === 'user-tasks' ? 'creationDate' : 'startDate', order: 'DESC' }];
  const query = { filter, sort, page: { kind: 'offset', from, limit: 20 }, ...more };
  const { items, totalItems, hasMoreTotalItems } = search(file, ENTITIES[kind], query, access);
  return { keys: items.map(({ processInstanceKey }) => processInstanceKey), totalItems, hasMoreTotalItems };
}

function expected(rules, from = 0) {
  const numbers = NUMBERS.filter((n) => rules.every((rule) => rule(n))).reverse();
  return {
    keys: numbers.slice(from, from + 20).map((n) => keyToText(keyOf(n))),
    totalItems: Math.min(numbers.length, 10_000),
    hasMoreTotalItems: numbers.length > 10_000,
  };
}

it.each(Object.keys(SELECTIVE))('reads only %s, whatever else the search asks for', (name) => {
  const [narrow, isLeft] = SELECTIVE[name];
  for (const [term, [filter, matches]] of Object.entries(TERMS)) {
    const found = readingAtMost(ROWS, () => newest(all(filter, narrow)));
    expect(found, term).toEqual(expected([isLeft, matches]));
  }
});

it.each(['a pattern', 'a negation'])('reads only the tasks of a day for %s', (term) => {
  const [filter, matches] = TERMS[term];
  const found = readingAtMost(ROWS, () =>
    newest(all(days('creationDate', 9, 10), filter), { kind: 'user-tasks' }),
  );
  expect(found).toEqual(expected([isIn(9, 10), matches]));
});

it('reads only the variables that a search within a day needs for its masks', () => {
  const query = {
    filter: all(compared('value', { operator: '$like', value: '*@*' }), field('name', 'email')),
    sort: [],
    page: { kind: 'offset', from: 0, limit: 10_000 },
  };
  const other = { entity: ENTITIES['process-instances'], filter: days('startDate', 9, 10) };
  const found = readingAtMost(ROWS, () =>
    searchNeededRows(database, ENTITIES.variables, query, other, FULL_ACCESS),
  );
  expect(decodePage(ENTITIES.variables, found).items).toHaveLength(PER_DAY);
  beginQuery();
  searchNeededRows(
    database,
    ENTITIES.variables,
    query,
    { ...other, filter: days('startDate', 9, 39) },
    FULL_ACCESS,
  );
  expect(isScanning()).toBe(false);
});

it('stops a scan when its page is full, if the total is optional', () => {
  const [filter, matches] = TERMS['a frequent field'];
  expect(newest(filter, { isTotalOptional: true, from: 20 })).toEqual({
    keys: expected([matches], 20).keys,
    totalItems: 40,
    hasMoreTotalItems: true,
  });
});

const WITHOUT_PARENT = compared('parentProcessInstanceKey', { operator: '$exists', value: false });

it.each([
  ['a comparison', ...TERMS['a comparison']],
  ['a negation', ...TERMS['a negation']],
  ['the instances without a parent', WITHOUT_PARENT, () => true],
])('counts an optional total of %s only up to 1,000, unless a period narrows it', (_, filter, matches) => {
  const isTotalOptional = true;
  expect(newest(filter, { isTotalOptional })).toEqual({ ...expected([matches]), totalItems: 1_000 });
  expect(newest(filter)).toEqual(expected([matches]));
  expect(newest(all(filter, days('startDate', 10, 30)), { isTotalOptional })).toEqual(
    expected([matches, isIn(10, 30)]),
  );
});

it('takes a search for a scan only if nothing narrows it', () => {
  const [filter] = TERMS['a rare field'];
  const scans = (narrow) => (beginQuery(), newest(all(narrow, filter)), isScanning());
  expect([scans(days('startDate', 10, 40)), scans(all())]).toEqual([false, true]);
});

it(
  'finds what a naive evaluation finds, for any combination of conditions',
  { tags: 'long', timeout: 120_000 },
  async () => {
    const conditions = { ...SELECTIVE, ...TERMS, ...OTHERS };
    const name = fc.constantFrom(...Object.keys(conditions));
    // Without a term, the total could come from the counters, which this history lacks.
    const groups = fc
      .tuple(
        fc.constantFrom(...Object.keys(TERMS)),
        fc.array(fc.array(name, { minLength: 1, maxLength: 2 }), { maxLength: 2 }),
      )
      .map(([term, others]) => [[term], ...others]);
    await fc.assert(
      fc.property(
        groups,
        fc.constantFrom(0, 30),
        fc.constantFrom('all', 'a', 'b'),
        (anyOfEach, from, tenant) => {
          const filters = anyOfEach.map((names) => names.map((each) => conditions[each][0]));
          const filter = all(
            ...filters.map((some) => (some.length === 1 ? some[0] : { kind: 'any', filters: some })),
          );
          const rules = anyOfEach.map((names) => (n) => names.some((each) => conditions[each][1](n)));
          const isVisible = (n) => tenant === 'all' || (tenant === 'b') === (n % 101 === 0);
          const access =
            tenant === 'all' ? FULL_ACCESS : { ...FULL_ACCESS, tenants: listedTenants([tenant]) };
          expect(newest(filter, { from, access })).toEqual(expected([...rules, isVisible], from));
        },
      ),
      { numRuns: Number(process.env['GREVY_RANDOM_RUNS'] ?? 15) },
    );
  },
);
