// What "Fix and retry" and "Edit variables" make of the values that a person types.
import { PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { expect, it, onTestFinished } from 'vitest';
import { validationErrorOfNewValue, validationErrorOfVariables } from '../src/format/json.js';
import { editCommandOf, retryCommandOf } from '../src/repair/fix-requests.js';
import { fieldNamedBy } from '../src/repair/named-field.js';
import { editOf, fieldsOf, initialEntryOf, validationErrorOfEntry } from '../src/repair/value-edits.js';
import { jsonOf } from '../src/server/json-text.js';
import { noteMasks } from '../src/server/masks.js';

const fieldsIn = (value: string, isWhole = false) => fieldsOf({ name: 'a', scopeKey: '1', value }, isWhole);
const entryOf = (stored: string, typed: object) => ({ ...initialEntryOf(fieldsIn(stored)[0]), ...typed });

it('offers the single values of a variable with their paths, types and exact digits', () => {
  const json = '{"no":12345678901234567890,"a b":[{"on":true},[]],"iban":"(hidden)","none":null}';
  expect(fieldsIn(json).map(({ path, type, value }) => [path, type, value])).toEqual([
    ['a.no', 'NUMBER', '12345678901234567890'],
    ['a.`a b`[1].on', 'BOOLEAN', 'true'],
    ['a.`a b`[2]', 'LIST', '[]'],
    ['a.iban', undefined, '"(hidden)"'],
    ['a.none', 'NULL', 'null'],
  ]);
  expect(fieldsIn(json, true)).toMatchObject([{ path: 'a', value: json, isMasked: true }]);
});

it.each([
  ['"1"', { text: '12345' }, '"value":"12345","expected":"1"'],
  ['"1"', { text: '' }, '"value":"","expected":"1"'],
  ['"30,00"', { text: '30', type: 'NUMBER' }, '"value":30,"expected":"30,00"'],
  ['1', { text: ' 12345678901234567891 ' }, '"value":12345678901234567891,"expected":1'],
  ['true', { text: 'false' }, '"value":false,"expected":true'],
  ['false', { text: 'true' }, '"value":true,"expected":false'],
  ['1', { type: 'NULL' }, '"value":null,"expected":1'],
  ['null', { type: 'REMOVED' }, '"unset":true,"expected":null'],
  ['"(hidden)"', { text: 'DE02', type: 'STRING' }, '"value":"DE02","expected":"(hidden)"'],
])('edits %s with %j', (stored, typed, members) => {
  expect(jsonOf(editOf(entryOf(stored, typed)))).toBe(`{"path":"a","scopeKey":"1",${members}}`);
});

it.each([
  ['"(hidden)"', {}, undefined],
  ['"No (hidden)"', {}, undefined],
  ['[]', { text: '[ ]' }, undefined],
  ['"(hidden)"', { text: '1234' }, 'Choose the type'],
  ['null', { text: '5' }, 'Choose the type'],
  ['"(hidden)"', { type: 'STRING' }, 'Enter the whole'],
  ['"No (hidden)"', { text: 'Yes (hidden)' }, 'Enter the whole'],
  ['1', { text: '1,5' }, 'Enter a number'],
  ['1', { text: '01' }, 'Enter a number'],
  ['1', { type: 'BOOLEAN' }, 'Choose true or false'],
])('sends nothing for %s with %j', (stored, typed, error) => {
  const entry = entryOf(stored, typed);
  expect([editOf(entry), validationErrorOfEntry(entry)]).toEqual([
    undefined,
    error && expect.stringContaining(error),
  ]);
});

it('adds a missing value once it has a type, expects nothing there, and cannot remove it', () => {
  const entry = initialEntryOf({ path: 'a', scopeKey: '1', type: 'MISSING', value: null, isMasked: false });
  expect([entry.type, entry.text, editOf({ ...entry, type: 'REMOVED' })]).toEqual([undefined, '', undefined]);
  expect(jsonOf(editOf({ ...entry, type: 'NUMBER', text: '5' }))).toBe(
    '{"path":"a","scopeKey":"1","value":5}',
  );
});

it('starts with an empty input for a value that the server has left out', () => {
  expect(initialEntryOf({ type: 'OBJECT', value: null })).toMatchObject({ type: 'JSON', text: '' });
});

it.each([
  [true, undefined, PLACEHOLDER_REJECTION],
  [false, 'STRING', undefined],
])('takes "(hidden)" for text only if the server says that it has no masks: %s', (hasMasks, type, error) => {
  noteMasks(hasMasks);
  onTestFinished(() => noteMasks(true));
  expect(fieldsIn('"(hidden)"')).toMatchObject([{ type, isMasked: hasMasks !== false }]);
  expect([validationErrorOfNewValue('["(hidden)"]'), validationErrorOfVariables('{"a":"(hidden)"}')]).toEqual(
    [error, error],
  );
});

it('shows the command that makes the same edits', () => {
  const edits = [editOf(entryOf('"1"', { text: '2', type: 'NUMBER' }))];
  const flags = `--set a:=2 --expect 'a="1"'`;
  expect(editCommandOf(edits, '1', true)).toBe(`grevy set-variables 1 ${flags}`);
  const incidents = [{ incidentKey: '9', errorType: 'JOB_NO_RETRIES' }];
  const repair = { incidents, edits, refresh: [], refreshCopies: true, force: true, retries: 2 };
  expect(retryCommandOf(repair, '1', 'pay')).toBe(
    `grevy retry --retries 2 9 ${flags} --variable-scope 1 --force`,
  );
  expect(editCommandOf([...edits, { ...edits[0], scopeKey: '2' }], '1', false)).toBeUndefined();
});

it.each([
  ['JOB_NO_RETRIES', 'The IBAN is wrong', 'payee.iban'],
  ['JOB_NO_RETRIES', 'items[2].phone has no prefix', 'items[2].phone'],
  ['JOB_NO_RETRIES', 'Invalid phone', undefined],
  ['JOB_NO_RETRIES', 'Boom\n    at payee.iban (pay.js:1:2)', undefined],
  ['JOB_NO_RETRIES', 'The id is wrong', undefined],
  ['JOB_NO_RETRIES', 'Status 400', undefined],
  ['JOB_NO_RETRIES', 'No more retries left.', undefined],
  ['EXTRACT_VALUE_ERROR', "Expected result of the expression 'payee.iban' to be 'NUMBER'", 'payee.iban'],
  ['EXTRACT_VALUE_ERROR', "Can't evaluate the expression 'result + fee'", 'fee'],
  ['CONDITION_ERROR', 'Expected at least one result', undefined],
])('begins %s "%s" with %s', (errorType, errorMessage, path) => {
  const fields = ['payee.iban', 'items[1].phone', 'items[2].phone', 'result', 'retries', 'fee', 'id'].map(
    (each) => ({
      path: each,
      type: each === 'fee' ? 'MISSING' : 'STRING',
    }),
  );
  expect(fieldNamedBy({ errorType, errorMessage }, fields)?.path).toBe(path);
});
