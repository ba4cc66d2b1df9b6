// What the text of --set means.
import { MAX_VARIABLE_EDITS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EditArguments, editsMember } from '../src/commands/variables/edit-arguments.js';

const typed = async (options, ...types) => new EditArguments(options).typed(async () => new Set(types));

it.each([
  ['a=DE02', ['string'], '"DE02"'],
  ['a=12345', ['string'], '"12345"'],
  ['a=+49 30 1', ['string'], '"+49 30 1"'],
  ['a=', ['string'], '""'],
  ['a=x=y:=z', ['string'], '"x=y:=z"'],
  ['a=[urgent] call', ['string'], '"[urgent] call"'],
  ['a="null"', ['string'], '"null"'],
  ['a:=30', ['string'], '30'],
  ['a=12345678901234567891', ['number'], '12345678901234567891'],
  ['a=null', ['number'], 'null'],
  ['a="7"', ['number'], '"7"'],
  ['a=true', ['boolean'], 'true'],
  ['a={"b":1}', ['object'], '{"b":1}'],
  ['a=01234', [], '"01234"'],
  ['a=30', [], '30'],
  ['a=DE02', ['masked', 'string'], '"DE02"'],
  ['`a=b:`=1', [], '1'],
])('--set %s on %j sets %s', async (argument, types, value) => {
  expect(await typed({ set: [argument] }, ...types)).toMatchObject([{ value }]);
});

it.each([
  [
    'a=30,5',
    ['number'],
    `'a' is a number, and "30,5" is not. Write a number such as 1234.5, or --set 'a="30,5"' for a string`,
  ],
  ['a=True', ['boolean'], `Write true or false, or --set 'a="True"' for a string`],
  ['a=', ['number'], 'is a number'],
  ['a=true', ['string'], `Write --set 'a="true"' for a string, or --set a:=true for a boolean`],
  ['a=null', ['string'], 'a:=null for null'],
  ['a={"b":1}', ['string'], 'reads as an object'],
  ['a=1', ['boolean'], 'reads as a number'],
  ['a=1234', ['masked'], 'its type is unknown'],
  ['a=1', ['string', 'number'], 'differ in their types'],
  ['a={b:1}', [], 'invalid JSON'],
  ['a:=DE02', [], 'needs JSON'],
  ['a', [], 'needs PATH=VALUE'],
  ['a[0]=1', [], 'the first item is a[1]'],
])('--set %s on %j is rejected', async (argument, types, message) => {
  await expect(typed({ set: [argument] }, ...types)).rejects.toThrow(message);
});

it('attaches each expectation to its path', async () => {
  const edits = await typed({ set: ['a[2].n=3'], unset: ['b'], expect: ['b=null', 'a[2].id=7'] });
  expect(JSON.parse(`{${editsMember(edits)}}`).edits).toEqual([
    { path: 'a[2].n', value: 3 },
    { path: 'b', unset: true, expected: null },
    { path: 'a[2].id', value: 7, expected: 7 },
  ]);
});

it('may expect a row and a field of it, as the command of Fix and retry does', async () => {
  const edits = await typed({ set: ['a[2].n:=3'], expect: ['a[2].n:=1', 'a[2]:={"n":1}'] });
  expect(JSON.parse(`{${editsMember(edits)}}`).edits).toEqual([
    { path: 'a[2].n', value: 3, expected: 1 },
    { path: 'a[2]', value: { n: 1 }, expected: { n: 1 } },
  ]);
});

it.each([
  [{ set: ['a=1', 'a=2'] }, 'Change each value once'],
  [{ set: ['a.b=1'], unset: ['a'] }, "'a.b' and 'a' overlap"],
  [{ set: ['a=1'], unset: ['a.b'] }, "'a' and 'a.b' overlap"],
  [{ set: ['b=1'], expect: ['a=1', 'a=2'] }, 'Expect each value once'],
  [{ expect: ['a=1'] }, 'needs --set or --unset'],
])('rejects %j', async (options, message) => {
  await expect(typed(options)).rejects.toThrow(message);
});

it('takes as many edits and expectations as a request may have', async () => {
  const unset = Array.from({ length: MAX_VARIABLE_EDITS - 2 }, (_, index) => `a${index}`);
  const options = { unset, set: ['b=1'], expect: ['c=1'] };
  expect(await typed(options)).toHaveLength(MAX_VARIABLE_EDITS);
  await expect(typed({ ...options, set: ['b=1', 'd=1'] })).rejects.toThrow(
    `at most ${MAX_VARIABLE_EDITS} edits`,
  );
});

it('names the scope in each edit', async () => {
  expect(editsMember(await typed({ set: ['a=1'], unset: ['b'] }), '7')).toBe(
    '"edits":[{"path":"a","value":1,"scopeKey":"7"},{"path":"b","unset":true,"scopeKey":"7"}]',
  );
});
