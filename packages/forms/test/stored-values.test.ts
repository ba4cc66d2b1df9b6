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

const MASKS = { name: 'rows', names: /^(iban|bic)$/, values: [] };
const keptOf = (edited, stored) => withStoredValues(JSON.stringify(edited), JSON.stringify(stored), MASKS);
const ibansOf = (edited, stored = JSON.parse(ROWS)) => {
  const kept = keptOf(edited, stored);
  return kept.problem ?? JSON.parse(kept).reduce((all, { iban }) => all + iban, '');
};
const [ANN, BOB] = [row('Ann', 'XX'), row('Bob', 'XX')];

it('keeps the values of unchanged rows, whatever becomes of the others', () => {
  expect(ibansOf([ANN, BOB, row('Eve', 'XX', 'E')])).toBe('ABE');
  expect(ibansOf([row('Eve', 'FR', 'E'), BOB])).toBe('EB');
  expect(ibansOf([ANN])).toBe('A');
});

it('keeps the values of a list that differs in one field', () => {
  for (const edited of [row('Rob', 'XX'), row('Bob', 'DE'), row('Bob'), { ...BOB, amount: 1 }])
    expect(ibansOf([ANN, edited])).toBe('AB');
});

it.each([
  ['is a copy of another row', [ANN, ANN]],
  ['differs in two fields', [ANN, row('Eve', 'FR')]],
  ['differs in two fields, and shares a third', [ANN, { ...row('Eve', 'XX'), amount: 1 }]],
  ['is not the only changed row', [row('Rob', 'XX'), row('Zed', 'XX', 'Z')]],
  ['may have moved up', [row('Rob', 'XX')]],
  ['may have been inserted', [ANN, row('Eve', 'XX'), row('Bob', 'XX', 'B')]],
])('gives no masked value to a changed row that %s', (_, edited) => {
  expect(ibansOf(edited)).toBe('UNRECOGNIZED_ROW');
});

it('compares rows by meaning, and with every digit', () => {
  const keptWith = (fields) =>
    withStoredValues(
      `[{"iban":"(hidden)","d":2,${fields}}]`,
      '[{"d":1,"a":10.0,"b":1.50,"c":9007199254740993,"iban":"A"}]',
    );
  expect(keptWith('"c":9007199254740993,"b":1.5,"a":10')).toContain('"iban":"A"');
  expect(keptWith('"c":9007199254740992,"b":1.5,"a":10')).toHaveProperty('problem');
  expect(keptWith('"c":9007199254740993,"b":1.5,"a":1')).toHaveProperty('problem');
});

it('does not tell whether a masked value that is given is the stored one', () => {
  const stored = [{ ...row('Ann', 'XX', 'A'), bic: 'right' }];
  for (const bic of ['right', 'wrong']) expect(ibansOf([{ ...ANN, bic }], stored)).toBe('A');
});

it('keeps the values of rows that look the same only if all of them are kept', () => {
  const twins = [row('Ann', 'XX', 'A'), row('Ann', 'XX', 'B')];
  expect(ibansOf([ANN, ANN, row('Ann', 'XX', 'C')], twins)).toBe('ABC');
  for (const rest of [[], [row('Zoe', 'XX', 'Z')], [row('Ann', 'XX', 'Z')], [twins[1]]])
    expect(ibansOf([ANN, ...rest], twins)).toBe('MOVED_ROWS');
  expect(ibansOf([ANN, row('Zoe', 'XX')], twins)).toBe('UNRECOGNIZED_ROW');
  const notes = ['To DE01', 'To DE02'];
  expect(keptOf(['To (hidden)'], notes)).toEqual({ problem: 'MOVED_ROWS' });
  expect(keptOf(['To (hidden)', 'To DE02'], notes)).toBe(JSON.stringify(notes));
});

it('applies the rule to every row around a placeholder, but to no object outside a list', () => {
  const batch = (title, id, rows) => ({ title, batches: [{ id, rows }] });
  const stored = batch('May', 1, JSON.parse(ROWS));
  expect(JSON.parse(keptOf(batch('June', 1, [ANN, BOB]), stored))).toEqual({ ...stored, title: 'June' });
  expect(ibansOf(batch('May', 2, [ANN, row('Bob', 'DE')]), stored)).toBe('UNRECOGNIZED_ROW');
});

it('keeps the values of a long list', { tags: 'long' }, () => {
  const stored = Array.from({ length: 20_000 }, (_, id) => ({
    id,
    ...row('Ann', 'XX', `DE${id}`),
    amount: 1.5,
  }));
  const edited = stored.map((each) => ({ ...each, iban: '(hidden)' }));
  expect(keptOf(edited, stored) === JSON.stringify(stored)).toBe(true);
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
