// An error loses a secret wherever it is, and a result only where it cannot be business data.
import { expect, it } from 'vitest';
import { isSetting } from '../src/secrets/credential-names.js';
import {
  isEchoedNumber,
  MIN_MASKED_PART_CHARACTERS,
  MIN_UNIQUE_CHARACTERS,
  withoutCredentials,
  withoutSecrets,
} from '../src/secrets/secret-masking.js';

const UNIQUE = 'u'.padEnd(MIN_UNIQUE_CHARACTERS, 'nique');
const SHORTEST = 'abcdefgh'.slice(0, MIN_MASKED_PART_CHARACTERS);
const secretsOf = (...values) => values.map((value, index) => ({ value, replacement: `<${index}>` }));

it.each([
  [`x${SHORTEST}x`, [SHORTEST], 'x<0>x'],
  [SHORTEST, [SHORTEST.slice(1)], SHORTEST],
  ['b: second, a: first1', ['first1', 'second'], 'b: <1>, a: <0>'],
  ['first1second', ['first1', 'second'], '<0><1>'],
  ['-abcdefghij-', ['abcdef', 'abcdefghij', 'cdefgh'], '-<1>-'],
])('masks the error %j with the secrets %j', (text, values, masked) => {
  expect(withoutSecrets(text, secretsOf(...values))).toBe(masked);
});

it.each([
  ['demo', 'demo', '<0>'],
  ['a demo account', 'demo', undefined],
  ['password=demo', 'demo', 'password=<0>'],
  ['ftp://ann:demo@host', 'demo', 'ftp://ann:<0>@host'],
  ['ftp://ann:demo/', 'demo', undefined],
  ['to demo@host', 'demo', undefined],
  ['to M%C3%BCller', 'Müller', 'to <0>'],
  ['to T%C3%BCr', 'Tür', undefined],
  ['nothing', '', undefined],
  ['is p4ss!', 'p4ss', 'is <0>!'],
  ['is%20p4ss', 'p4ss', 'is%20<0>'],
  ['xp4ss p4ssx', 'p4ss', undefined],
  [`x${UNIQUE}x`, UNIQUE, 'x<0>x'],
  [`sent Basic ${btoa('ann:demo')}!`, 'demo', 'sent Basic <0>!'],
  [`Basic ${btoa('ann:demos')}`, 'demo', undefined],
  [`Basic ${btoa(`ann:x${UNIQUE}`)}`, UNIQUE, 'Basic <0>'],
  [btoa('p4ss:'), 'p4ss', '<0>'],
  [btoa('ann:p4ss'), 'p4ss', '<0>'],
  [btoa('p4ss is a word'), 'p4ss', undefined],
  [btoa('a word is p4ss'), 'p4ss', undefined],
  [`file ${btoa('ann:p4ss')}`, 'p4ss', undefined],
])('masks the result %j with the credential %j as %j', (text, value, masked = text) => {
  expect(withoutCredentials(text, secretsOf(value))).toBe(masked);
});

it('keeps a setting inside a text, and names the password of a login rather than its user', () => {
  const secrets = [{ value: 'us3r', replacement: '<user>', isSetting: true }, ...secretsOf('p4ss')];
  const texts = ['by us3r', btoa('us3r:p4ss'), `Basic ${btoa('us3r:p4ss')}`];
  expect(texts.map((text) => withoutCredentials(text, secrets))).toEqual(['by us3r', '<0>', 'Basic <0>']);
});

it.each([
  ['4711', 'amount', false],
  ['4711', 'password', true],
  ['1'.repeat(MIN_UNIQUE_CHARACTERS), 'amount', true],
])('takes the number %s in the field %s for an echo: %s', (digits, name, expected) => {
  expect(isEchoedNumber(digits, name)).toBe(expected);
});

it.each([
  ['ERP_URL', 'https://erp.example/api/v2', true],
  ['SLACK_WEBHOOK_URL', 'https://chat.example/tasks', false],
  ['ERP_TOKEN', 'https://erp.example/api', false],
  ['ERP_URL', 'https://erp.example/a8Hs72kdP0qLm3', false],
  ['ERP_URL', 'https://ann:pw@erp.example/', false],
  ['ERP_URL', 'https://erp.example/?key=1', false],
  ['ERP_HOST', 'erp.example:443', true],
  ['SESSION_ID', 'abc', false],
])('takes the secret %s with the value %s for a setting: %s', (name, value, expected) => {
  expect(isSetting(name, value)).toBe(expected);
});
