// A placeholder in edited JSON keeps the value at its own place, and never that of another row.
import { expect, it } from 'vitest';
import { withStoredValues } from '../src/index.js';

const row = (name, country, iban = '(hidden)') => ({ name, country, iban });
const ROWS = JSON.stringify([row('Ann', 'XX', 'A'), row('Bob', 'XX', 'B')]);

it('keeps whole values, fields and every digit', () => {
  expect(withStoredValues('"(hidden)"', '{"a":1.50}')).toBe('{"a":1.50}');
  expect(withStoredValues('{"a/b":"(hidden)","n":5.0}', '{"a/b":9007199254740993}')).toBe(
    '{"a/b":9007199254740993,"n":5.0}',
  );
});

it('keeps the values of rows that are edited in place', () => {
  const edited = JSON.stringify([row('Ann', 'DE'), row('Bob', 'DE'), row('Eve', 'XX', 'E')]);
  expect(JSON.parse(withStoredValues(edited, ROWS)).map(({ iban }) => iban)).toEqual(['A', 'B', 'E']);
});

it.each([
  ['removed', [row('Bob', 'XX')]],
  ['swapped and edited', [row('Bob', 'DE'), row('Ann', 'DE')]],
  ['shifted', [row('Bob', 'XX'), row('Eve', 'XX', 'E')]],
  ['inserted', [row('Eve', 'XX', 'E'), row('Ann', 'XX'), row('Bob', 'XX')]],
  ['renamed', [{ account: '(hidden)' }, row('Bob', 'XX')]],
])('rejects rows that were %s', (_name, edited) => {
  expect(withStoredValues(JSON.stringify(edited), ROWS)).toHaveProperty('problem');
});
