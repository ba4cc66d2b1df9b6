// Whether the JSON text of a variable has a business value.
import { afterAll, expect, it } from 'vitest';
import { addValueMatching } from '../src/search/value-match.js';
import { openDatabase } from '../src/storage/open-database.js';

const database = openDatabase(':memory:');
addValueMatching(database);
afterAll(() => database.close());

/** @returns those of the JSON texts that match */
function matching(texts: readonly string[], operator: string, value: unknown, match = {}) {
  const given = JSON.stringify({ fields: [], comparison: { operator, value, timeZone: 'UTC' }, ...match });
  return texts.filter(
    (json) => database.prepare('SELECT hasValue(?, ?) AS isMet').get(json, given).isMet === 1,
  );
}

const LONG = '12345678901234567891';

it.each([
  ['$eq', '12.50', ['12.5', '"12.50"', '[1,12.5]'], ['"12.5"', '12', '{"a":12.5}']],
  ['$eq', '007', ['"007"'], ['7']],
  ['$eq', LONG, [LONG, `"${LONG}"`, `["x",${LONG}]`], ['12345678901234567892']],
  ['$eq', '7', [`[7,${LONG}]`], [`[8,${LONG}]`]],
  ['$eq', '1.5', ['[1.5000000000000000]'], ['[1.5000000000000001]']],
  ['$eq', '2026-03-04', ['"2026-03-04"', '"2026-03-04T23:00:00Z"'], ['"2026-03-05"', '"2026-03"', '"x"']],
  ['$in', ['a', 'true'], ['"a"', 'true'], ['"b"', 'null']],
  ['$neq', 'a', ['"b"', '[]', '["b"]'], ['"a"', '["b","a"]']],
  ['$notIn', ['a', 'b'], ['"c"'], ['"b"']],
  ['$like', 'a*', ['"ab"'], ['"ba"', '{}']],
  ['$like', '*', ['{}', '[]', '1'], []],
  ['$gt', '9', ['10', '"10"'], ['9', '"a"', 'true']],
  ['$gte', '9', ['9'], ['8']],
  ['$lt', LONG, ['12345678901234567890', '1'], [LONG]],
  ['$gt', 'm', ['"n"'], ['"a"', '"m"', 'null', 'true']],
  ['$lte', 'm', ['"a"', '"m"'], ['"n"', '1', '"2026-03-04"']],
  [
    '$gte',
    '2026-03',
    ['"2026-03-01"', '"2026-12-24-001"'],
    ['"2026-02-28"', '"2027/01-x"', '"x"', '2027.01'],
  ],
  ['$lte', '2026-03-04', ['"2026-03-04-001"'], ['"2026-03-05-001"']],
])('%s %j is met by %j, and not by %j', (operator, value, met, unmet) => {
  expect(matching([...met, ...unmet], operator, value)).toEqual(met);
});

it.each([
  [
    ['a', 'b'],
    '$eq',
    ['{"a":{"b":1}}', '[{"a":[{"b":2},{"b":1}]}]'],
    ['{"a":1}', '{"b":1}', '{"a":{"b":{"c":1}}}'],
  ],
  [['a'], '$neq', ['{"a":2}', '[]'], ['{"b":2}', '[{"b":2}]', '2']],
  [['a'], '$exists', ['{"a":null}', '{"a":{}}'], ['{}', 'null']],
  [['toString'], '$exists', [], ['{}']],
  [null, '$eq', ['1', '{"a":[{"b":1}]}'], ['{"1":2}']],
])('the fields %j with %s 1 are met by %j, and not by %j', (fields, operator, met, unmet) => {
  expect(matching([...met, ...unmet], operator, '1', { fields })).toEqual(met);
});

it.each(['$neq', '$gt'])('%s tells nothing about a string with a hidden part', (operator) => {
  const texts = ['"x (hidden)"', '"x"'];
  expect([true, false].map((isMasked) => matching(texts, operator, 'a', { isMasked }))).toEqual([
    ['"x"'],
    texts,
  ]);
});
