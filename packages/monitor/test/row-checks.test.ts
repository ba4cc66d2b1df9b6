// What an edit inside a list expects of its row.
import { expect, it } from 'vitest';
import { editCommandOf } from '../src/repair/fix-requests.js';
import { rowChecksOf } from '../src/repair/row-checks.js';
import { JsonText } from '../src/server/json-text.js';

const editsAt = (paths: string[]) => paths.map((path) => ({ path, scopeKey: '1', value: new JsonText('0') }));
const checksOf = (value: string, ...paths: string[]) =>
  rowChecksOf(editsAt(paths), [
    { name: 'a', scopeKey: '1', value },
    { name: 'a', scopeKey: '2', value: '[1,2]' },
  ]);
const iban = '(hidden)';
const [AL, BO] = ['Al', 'Bo'].map((name) => ({ name, iban }));
const order = (id: number, rows: object[]) => ({ id, iban, rows });

it.each([
  ['nothing outside a list', { b: AL, c: [1] }, ['a.b.name'], []],
  ['an edited row once', [AL, BO], ['a[2].name', 'a[2].iban', 'a[2].added'], ['a[2]']],
  ['each edited row', { n: 1, b: [AL, BO] }, ['a.b[1].iban', 'a.b[2].iban'], ['a.b[1]', 'a.b[2]']],
  ['the row around a list of strings', [{ id: 1, tags: ['x'] }], ['a[1].tags[1]'], ['a[1]']],
  [
    'the own fields of an outer row',
    [order(1, [AL, BO]), order(2, [AL, BO])],
    ['a[2].rows[1].iban'],
    ['a[2].id', 'a[2].rows[1]'],
  ],
  [
    'a whole outer row if its fields fit another',
    [order(1, [AL]), order(1, [AL, BO])],
    ['a[2].rows[1].iban'],
    ['a[2]'],
  ],
  ['the list if rows differ only in masked values', [AL, BO, BO], ['a[2].iban'], ['a']],
  ['only the row if it is known to equal another', [{ n: 1 }, { n: 1 }], ['a[2].n'], ['a[2]']],
  ['nothing of a row that was not shown', [AL], ['a[2].name', 'a.name[1].x'], []],
])('checks %s', (_, value, paths, checked) => {
  expect(checksOf(JSON.stringify(value), ...paths).map(({ path }) => path)).toEqual(checked);
});

it('expects every digit, also in the equivalent command', () => {
  const row = '{"no":12345678901234567890,"sum":1.50,"iban":"(hidden)"}';
  const edits = [...editsAt(['a[1].sum']), ...checksOf(`[${row}]`, 'a[1].sum')];
  expect(editCommandOf(edits, '1', true)).toBe(
    `grevy set-variables 1 --set 'a[1].sum:=0' --expect 'a[1]:=${row}'`,
  );
});
