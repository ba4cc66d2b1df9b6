// The comparisons of a field that has the same value in all rows, and of an entry in a map.
import { afterAll, expect, it } from 'vitest';
import { fieldCondition, matchesConstant } from '../src/search/field-condition.js';
import { openDatabase } from '../src/storage/open-database.js';

const database = openDatabase(':memory:');
afterAll(() => database.close());

it.each([
  ['$exists', true, [1, 2, 3, '2']],
  ['$exists', false, [null]],
  ['$eq', 2, [2]],
  ['$neq', 2, [1, 3, '2', null]],
  ['$in', [1, 2], [1, 2]],
  ['$notIn', [1, 2], [3, '2', null]],
  ['$like', '2*', ['2']],
  ['$like', 'a*', []],
  ['$gt', 2, [3]],
  ['$gte', 2, [2, 3]],
  ['$lt', 2, [1]],
  ['$lte', 2, [1, 2]],
])('%s %j is met by %j', (operator, value, expected) => {
  expect([1, 2, 3, '2', null].filter((constant) => matchesConstant(constant, { operator, value }))).toEqual(
    expected,
  );
});

it.each([
  ['$eq', 5, [5]],
  ['$in', ['5', 7], ['5', 7]],
  ['$notIn', ['5', 7], [5, undefined]],
  ['$neq', '5', [5, 7, undefined]],
  ['$gt', 5, [7]],
  ['$like', '5*', ['5']],
  ['$exists', true, [5, '5', 7]],
  ['$exists', false, [undefined]],
])('%s %j is met by the entries %j', (operator, value, expected) => {
  const entity = { fields: {}, maps: { metadata: 'map' } };
  const { sql, parameters } = fieldCondition(database, entity, 'metadata.a', { operator, value });
  const query = database.prepare(`SELECT 1 FROM (SELECT ? AS map) WHERE ${sql}`);
  expect([5, '5', 7, undefined].filter((a) => query.get(JSON.stringify({ a }), ...parameters))).toEqual(
    expected,
  );
});
