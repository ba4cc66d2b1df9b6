// A filter's value of the wrong type is rejected by name. As NaN or as text, it would silently match nothing.
import { expect, test } from 'vitest';
import { boolean, date, integer, key } from '../src/search/field.js';

test.each([
  ['a number', integer, '12', 12, ['twelve', '1e999']],
  ['a key', key, '12', 12, ['1.5', '12a', 'a12', '']],
  ['a date', date, '1970-01-01T00:00:01Z', 1_000, ['yesterday', true]],
  ['true or false', boolean, true, 1, ['true', 1]],
])('a field takes only %s', (expected, fieldOf, value, stored, wrongValues) => {
  const field = fieldOf('column');

  expect(Number(field.toSql(value, 'size'))).toBe(stored);
  for (const wrong of wrongValues)
    expect(() => field.toSql(wrong, 'size')).toThrow(new RegExp(`size.*${expected}`));
});
