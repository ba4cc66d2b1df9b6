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

it('keeps a string of which a part was hidden, unless it was edited', () => {
  const stored = '{"text":"No account DE02, DE03."}';
  expect(withStoredValues('{"text":"No account (hidden), (hidden).","n":1}', stored)).toBe(
    '{"text":"No account DE02, DE03.","n":1}',
  );
  expect(withStoredValues('{"text":"Closed: (hidden)"}', stored)).toEqual({ problem: 'NO_STORED_VALUE' });
  expect(withStoredValues('{"new":"a (hidden) column"}', stored)).toBe('{"new":"a (hidden) column"}');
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
  ['both corrected and sorted', [row('Rob', 'XX'), row('Anne', 'XX')]],
  ['replaced and corrected', [row('Eve', 'XX', 'E'), row('Anne', 'XX')]],
  ['renamed', [{ account: '(hidden)' }, row('Bob', 'XX')]],
])('rejects rows that were %s', (_name, edited) => {
  expect(withStoredValues(JSON.stringify(edited), ROWS)).toHaveProperty('problem');
});

const ibansOf = (edited, stored) => {
  const kept = withStoredValues(JSON.stringify(edited), JSON.stringify(stored));
  return (
    kept.problem ??
    JSON.parse(kept)
      .map(({ iban }) => iban)
      .join('')
  );
};

it('recognizes a changed row by the fields that it has kept, or because all others are known', () => {
  expect(ibansOf([row('Anne', 'XX'), row('Bob', 'XX')], JSON.parse(ROWS))).toBe('AB');
  expect(ibansOf([row('Anne', 'DE'), row('Rob', 'FR')], [row('Ann', 'DE', 'A'), row('Bob', 'FR', 'B')])).toBe(
    'AB',
  );
  const grid = ['Ann', 'Bob'].flatMap((name) => ['DE', 'FR'].map((country) => row(name, country)));
  const stored = grid.map((each, index) => ({ ...each, iban: 'ABCD'[index] }));
  expect(
    ibansOf(
      grid.map((each, amount) => ({ ...each, amount })),
      stored,
    ),
  ).toBe('ABCD');
});

it('does not guess which of two rows that look the same was changed', () => {
  const twins = [row('Ann', 'XX', 'A'), row('Ann', 'XX', 'B')];
  expect(ibansOf([row('Ann', 'XX'), row('Zoe', 'XX')], twins)).toBe('UNRECOGNIZED_ROW');
  expect(ibansOf([row('Ann', 'DE'), row('Ann', 'DE')], twins)).toBe('AB');
  expect(ibansOf([row('Ann', 'XX'), row('Zoe', 'XX', 'Z')], twins)).toBe('AZ');
});

it.each([
  ['is the stored text', '{"a":"(hidden)"}', '{"a":"(hidden)"}', '{"a":"(hidden)"}'],
  ['is in the stored text', '{"a":"x (hidden)"}', '{"a":"x (hidden)"}', '{"a":"x (hidden)"}'],
  ['was in the text before its edit', '{"a":"y (hidden)"}', '{"a":"x (hidden)"}', '{"a":"y (hidden)"}'],
])('takes a placeholder that %s for ordinary text', (_, edited, stored, expected) => {
  expect(withStoredValues(edited, stored, { name: 'v', names: /^iban$/, values: [] })).toBe(expected);
});

it('rejects a value that is nested too deeply', () => {
  expect(withStoredValues('['.repeat(9_999), '1')).toEqual({ problem: 'TOO_LARGE' });
});
