// Whichever plan a search takes in a large history, its pages are those of a plain sort in JavaScript.
// GREVY_RANDOM_RUNS sets how many random orders are tried with each filter.
// @module-tag long
import { FULL_ACCESS as access, keyToText } from '@grevy/protocol';
import { compared, field } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ENTITIES } from '../src/entities/entities.js';
import { MAX_COUNTED_ROWS, MAX_QUICKLY_READ_ROWS } from '../src/limits.js';
import { COUNT, largeHistory } from './support/large-history.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 2);
const LIMIT = 7;

let history;
beforeAll(() => void (history = largeHistory()), 60_000);
afterAll(() => history.database.close());

const all = (...filters) => ({ kind: 'all', filters });
const any = (...filters) => ({ kind: 'any', filters });
const variable = (name, operator, value) => ({ kind: 'variable', name, comparison: { operator, value } });
const value = (operator, value, path?) => ({ kind: 'value', path, comparison: { operator, value } });
const dated = (name, operator, ms) => compared(name, { operator, value: new Date(ms).toISOString() });
const missing = (name) => compared(name, { operator: '$exists', value: false });

/** @param sort such as `['startDate DESC', 'state ASC']` */
function sorted(entity: string, rows, sort: readonly string[]) {
  const criteria = sort.map((each) => each.split(' '));
  const sign = (order) => (order === 'DESC' ? -1 : 1);
  const rankOf = (row, [name, order]) => {
    const own = name === ENTITIES[entity].keyField ? row.key : row[name];
    // A missing value is the lowest one, except that tasks without a date come last in either order.
    if (own === null) return /^(due|completion)Date$/.test(name) && order === 'ASC' ? Infinity : -Infinity;
    return name === 'state' ? ENTITIES[entity].fields.state.names.indexOf(own) : own;
  };
  const compare = (a, b) => (a === b ? 0 : a === -Infinity || (b !== -Infinity && a < b) ? -1 : 1);
  const signs = [...criteria.map(([, order]) => sign(order)), sign(criteria.at(-1)?.[1])];
  return rows
    .map((row) => [...criteria.map((each) => rankOf(row, each)), row.key])
    .sort((one, other) => {
      const index = one.findIndex((rank, n) => rank !== other[n]);
      return signs[index] * compare(one[index], other[index]);
    })
    .map((ranks) => keyToText(ranks.at(-1)));
}

/** Reads the page at an offset, and the pages after and before it. */
function expectPages(entity: string, filter, rows, sort: readonly string[], from: number, options = {}) {
  const { total = rows.length, ...query } = options;
  const expected = sorted(entity, rows, sort);
  const criteria = sort.map((each) => each.split(' ')).map(([field, order]) => ({ field, order }));
  const read = (page, start: number, end: number) => {
    const whole = { filter, sort: criteria, page: { ...page, limit: LIMIT }, ...query };
    const found = search(history.database, ENTITIES[entity], whole, access);
    const keys = found.items.map((item) => item[ENTITIES[entity].keyField]);
    expect(keys, `${page.kind} ${from} by ${sort}`).toEqual(expected.slice(Math.max(start, 0), end));
    if (found.hasMoreTotalItems) expect(found.totalItems).toBeLessThan(total);
    else expect(found.totalItems, `total ${page.kind} ${from} by ${sort}`).toBe(total);
    return found;
  };
  const { startCursor, endCursor } = read({ kind: 'offset', from }, from, from + LIMIT);
  read({ kind: 'after', cursor: endCursor }, from + LIMIT, from + 2 * LIMIT);
  read({ kind: 'before', cursor: startCursor }, from - LIMIT, from);
}

const PAID = variable('status', '$like', '"paid-*');
const isPaid = (row) => row.status.startsWith('paid-');
const SOUTH = variable('region', '$eq', '"south"');
const OF_DEFINITION = ['processDefinitionId', 'processDefinitionKey', 'tenantId'];

const SEARCHES = {
  'process-instances': {
    fields: [
      ...[
        'processInstanceKey',
        'startDate',
        'endDate',
        'state',
        'businessId',
        'hasIncident',
        ...OF_DEFINITION,
      ],
      ...['processDefinitionName', 'processDefinitionVersion', 'parentProcessInstanceKey'],
    ],
    filters: {
      nothing: [all(), () => true],
      'a state': [field('state', 'ACTIVE'), (row) => row.state === 'ACTIVE'],
      'a missing end': [missing('endDate'), (row) => row.isActive],
      'a missing parent': [
        missing('parentProcessInstanceKey'),
        (row) => row.parentProcessInstanceKey === null,
      ],
      'a short period': [dated('startDate', '$lt', 1100), (row) => row.startMs < 1100],
      'a long period and a process': [
        all(dated('endDate', '$gte', 6000), field('processDefinitionId', 'order')),
        (row) => row.endMs >= 6000 && row.processDefinitionId === 'order',
      ],
      'a frequent prefix': [PAID, isPaid],
      'a frequent whole value': [SOUTH, (row) => row.region === 'south'],
      'two frequent values': [
        variable('region', '$in', ['"south"', '"north"']),
        (row) => row.region === 'south' || row.region === 'north',
      ],
      'a frequent value and a tenant': [
        all(SOUTH, field('tenantId', 'a')),
        (row) => row.region === 'south' && row.tenantId === 'a',
      ],
      'a frequent value and a state': [
        all(PAID, field('state', 'ACTIVE')),
        (row) => isPaid(row) && row.state === 'ACTIVE',
      ],
      'a frequent value and a period': [
        all(SOUTH, dated('startDate', '$gt', 5000)),
        (row) => row.region === 'south' && row.startMs > 5000,
      ],
      'a rare value': [variable('region', '$eq', '"north"'), (row) => row.region === 'north'],
      'a missing variable': [variable('region', '$exists', false), (row) => row.region === null],
      'the middle of a value': [variable('status', '$like', '*en-2*'), (row) => row.status.includes('en-2')],
      'a range of numbers': [value('$gte', '600', 'amount'), (row) => row.amount >= 600],
      'a business value': [value('$eq', 'west'), (row) => row.region === 'west'],
      'a very frequent business value': [value('$like', 'paid-*'), isPaid],
      'a frequent tag': [field('tags', 'even'), (row) => row.tag === 'even'],
      'a tag or a value': [
        any(field('tags', 'rare'), SOUTH),
        (row) => row.tag === 'rare' || row.region === 'south',
      ],
      'an element': [field('elementId', 'pay'), (row) => row.elementId === 'pay'],
    },
  },
  'element-instances': {
    fields: ['elementInstanceKey', 'startDate', 'endDate', 'state', 'elementId', ...OF_DEFINITION],
    filters: {
      nothing: [all(), () => true],
      'a state': [field('state', 'ACTIVE'), (row) => row.isActive],
      'an incident and an element': [
        all(field('hasIncident', true), field('elementId', 'pay')),
        (row) => row.hasIncident && row.elementId === 'pay',
      ],
      'a period': [dated('startDate', '$gte', 8000), (row) => row.startMs >= 8000],
    },
  },
  jobs: {
    fields: ['jobKey', 'creationTime', 'endTime', 'state', 'retries', 'elementId', ...OF_DEFINITION],
    filters: {
      'a missing end': [missing('endTime'), (row) => row.isActive],
      'a state and a process': [
        all(field('state', 'CREATED'), field('processDefinitionId', 'order')),
        (row) => row.isActive && row.processDefinitionId === 'order',
      ],
      'a period': [dated('creationTime', '$lt', 3000), (row) => row.startMs < 3000],
    },
  },
  'user-tasks': {
    fields: ['userTaskKey', 'creationDate', 'completionDate', 'dueDate', 'priority', 'assignee', 'state'],
    filters: {
      'a state': [field('state', 'CREATED'), (row) => row.isActive],
      'a period': [dated('completionDate', '$lt', 1300), (row) => !row.isActive && row.endMs < 1300],
      'a state and a frequent value': [
        all(field('state', 'CREATED'), SOUTH),
        (row) => row.isActive && row.region === 'south',
      ],
    },
  },
};

describe.each(Object.entries(SEARCHES))('%s', (entity, { fields, filters }) => {
  const criterion = fc.constantFrom(...fields.flatMap((name) => [`${name} ASC`, `${name} DESC`]));
  const [key, start] = fields;
  /** These orders have plans of their own. */
  const usual = fc.constantFrom([], [`${key} DESC`], [`${start} DESC`], [`${start} ASC`]);
  const sorts = [usual, fc.array(criterion, { minLength: 1, maxLength: 2, size: 'max' })];

  it.each(Object.entries(filters))(
    'that are filtered by %s have the pages of a plain sort',
    { timeout: 60_000 * RUNS },
    async (name, [filter, matches]) => {
      const rows = history.rowsOf(entity).filter(matches);
      const from = fc.oneof(fc.nat(2 * LIMIT), fc.nat(Math.min(rows.length, MAX_COUNTED_ROWS) - 1));
      // With the same seed, every filter would get the same few orders.
      const seed = (fc.readConfigureGlobal().seed ?? Date.now()) + fc.hash(entity + name);
      for (const sort of sorts) {
        const cases = await fc.sample(fc.tuple(sort, from, fc.boolean()), {
          numRuns: RUNS,
          seed,
          plugins: [fc.unbiased()],
        });
        for (const [order, offset, isTotalOptional] of cases)
          expectPages(entity, filter, rows, order, offset, { isTotalOptional });
      }
    },
  );
});

it.each([
  [['startDate DESC', 'businessId DESC']],
  [['startDate DESC', 'processInstanceKey ASC']],
  [['processInstanceKey DESC', 'startDate ASC']],
])('sorts the instances with a frequent value by %j', (sort) => {
  expectPages('process-instances', PAID, history.rowsOf('process-instances').filter(isPaid), sort, 10);
});

it.each(['startDate DESC', 'startDate ASC', 'processInstanceKey DESC', 'processInstanceKey ASC'])(
  'pages by %s across a long time in which no instance had a frequent value',
  (sort) => {
    const rows = history.rowsOf('process-instances').filter(({ region }) => region === 'south');
    const ordered = sorted('process-instances', rows, [sort]);
    const isEarly = new Map(rows.map(({ key, n }) => [keyToText(key), n < COUNT / 2]));
    const border = ordered.findIndex((key) => isEarly.get(key) !== isEarly.get(ordered[0]));
    for (const from of [border - LIMIT - 2, border + 2])
      expectPages('process-instances', SOUTH, rows, [sort], from);
  },
);

it.each([[['businessId ASC', 'endDate DESC']], [['businessId DESC']]])(
  'passes between the instances with and without a business id in the order %j',
  (sort) => {
    const rows = history.rowsOf('process-instances');
    const border = rows.filter(({ businessId }) => (businessId === null) === sort[0].endsWith('ASC')).length;
    // The counters alone decide that the history is long enough for reading the two kinds apart.
    history.database.exec(
      `SAVEPOINT counted; INSERT INTO instanceCounts VALUES (99, 1, ${MAX_QUICKLY_READ_ROWS})`,
    );
    try {
      for (const from of [border - 10, border - 3, border + 3])
        expectPages('process-instances', all(), rows, sort, from, {
          total: rows.length + MAX_QUICKLY_READ_ROWS,
        });
    } finally {
      history.database.exec('ROLLBACK TO counted; RELEASE counted');
    }
  },
);
