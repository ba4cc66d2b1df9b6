// Which fields a contract names, so that a script may create them.
import { expect, it } from 'vitest';
import { isNamedByContract } from '../src/data-flow/named-fields.js';

const $defs = { Payee: { anyOf: [{ $ref: '#/$defs/Payee' }, { properties: { iban: {}, pin: false } }] } };
const schema = { $defs, properties: { payees: { items: { $ref: '#/$defs/Payee' } }, note: {} } };
const none = new Map();
const jobs = new Map([['pay', { reads: { schema }, returns: { schema: {} }, throws: none }]]);
const contract = { processes: none, jobs, messages: none, signals: none, userTasks: none };

it.each([
  [['payees', 2, 'iban'], true],
  [['note'], true],
  [['payees', 2, 'ibna'], false],
  [['payees', 2, 'pin'], false],
  [['note', 'iban'], false],
  [['constructor'], false],
])('%j: %s', (path, isNamed) => {
  expect(isNamedByContract(contract, path)).toBe(isNamed);
});
