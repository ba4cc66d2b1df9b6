// Which filters and sorts are rejected or changed, because they would reveal something about a masked value.
import { expect, it } from 'vitest';
import { MAX_CHECKED_EXACT_MATCHES } from '../src/limits.js';
import { MaskedNames } from '../src/masking/masked-names.js';
import { checkQuery, maskedFilter } from '../src/masking/masked-searches.js';

const names = new MaskedNames(['iban']);
const field = (field, operator, value) => ({ kind: 'field', field, comparison: { operator, value } });
const all = (...filters) => ({ kind: 'all', filters });
const any = (...filters) => ({ kind: 'any', filters });
const BY_VALUE = field('value', '$like', '*1*');

it.each([
  [all(BY_VALUE), []],
  [field('isTruncated', '$eq', true), []],
  [all(), [{ field: 'name' }, { field: 'value' }]],
  [all(field('name', '$eq', 'iban'), BY_VALUE), []],
  [all(field('name', '$like', 'city'), BY_VALUE), []],
  [all(field('tenantId', '$eq', 'city'), BY_VALUE), []],
  [any(field('name', '$eq', 'city'), BY_VALUE), []],
])('rejects a search by value unless it names one variable that is not masked (%#)', (filter, sort) => {
  for (const kind of ['variables', 'cluster-variables']) {
    expect(() => checkQuery(kind, { filter, sort }, names)).toThrow('Some variables are masked');
    checkQuery(kind, { filter: all(field('name', '$eq', 'city'), all(BY_VALUE)), sort: [] }, names);
  }
});

/** The mock of the search finds all rows, and the mask hides the number 4711 in them. */
function masked(kind, filter, rows = []) {
  const hide = (row) => JSON.parse(JSON.stringify(row).replaceAll('4711', '(hidden)'));
  const unmasked = {
    search: async () => ({ items: rows }),
    find: async () =>
      rows.map((row) => ({ ...row, value: row.whole })).find(({ isTruncated }) => isTruncated),
  };
  return maskedFilter(kind, filter, { names, unmasked, ofEach: async (items) => items.map(hide) });
}

it.each([
  { kind: 'variable', name: 'iban' },
  { kind: 'value', path: 'iban' },
  any({ kind: 'value', path: 'customer.iban' }),
])('rejects the condition %j', async (filter) => {
  await expect(masked('process-instances', filter)).rejects.toThrow('The variable iban is masked');
});

const INCIDENTS = ['No 4711', 'No 4711 or 47', 'No 47'].map((errorMessage, key) => ({
  incidentKey: key,
  errorMessage,
}));

it.each([
  ['$like', '*47*', all, '$notIn', ['0']],
  ['$eq', 'No 4711', all, '$notIn', ['0', '1']],
  ['$neq', 'No 4711', any, '$in', ['0', '1']],
  ['$notIn', ['No 4711'], any, '$in', ['0', '1']],
])('does not let a hidden part decide %s %j', async (operator, value, group, keyOperator, keys) => {
  const filter = field('errorMessage', operator, value);
  expect(await masked('incidents', filter, INCIDENTS)).toEqual(
    group(filter, field('incidentKey', keyOperator, keys)),
  );
});

it.each([
  ['a field without texts', field('state', '$eq', 'ACTIVE'), INCIDENTS],
  ['a test for presence', field('errorMessage', '$exists', true), INCIDENTS],
  ['a pattern that only visible parts match', field('errorMessage', '$like', 'No*'), INCIDENTS],
  [
    'an exact text that many rows have',
    field('errorMessage', '$eq', 'No 4711'),
    Array(MAX_CHECKED_EXACT_MATCHES + 1).fill(INCIDENTS[0]),
  ],
])('leaves %s alone', async (_, filter, rows) => {
  expect(await masked('incidents', filter, rows)).toBe(filter);
});

it.each([
  ['a local copy matches visibly', true, { scopeKey: '2', value: '"47"' }, []],
  [
    'a local copy matches visibly, but its own variable counts',
    false,
    { scopeKey: '2', value: '"47"' },
    ['1'],
  ],
  [
    'the rest of a truncated value is hidden',
    true,
    { scopeKey: '2', value: '"a', isTruncated: true, whole: '"a 4711"' },
    ['1'],
  ],
  [
    'the rest of a truncated value matches visibly',
    true,
    { scopeKey: '2', value: '"a', isTruncated: true, whole: '"a 47"' },
    [],
  ],
])(
  'judges an instance whose own variable matches by a hidden part, where %s',
  async (_, isLocal, copy, keys) => {
    const filter = {
      kind: 'variable',
      name: 'note',
      isLocal,
      comparison: { operator: '$like', value: '*47*' },
    };
    const rows = [{ scopeKey: '1', value: '"4711"' }, copy].map((row) => ({
      ...row,
      processInstanceKey: '1',
    }));
    const skipping = all(filter, field('processInstanceKey', '$notIn', keys));
    expect(await masked('process-instances', filter, rows)).toEqual(keys.length === 0 ? filter : skipping);
  },
);
