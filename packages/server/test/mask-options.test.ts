// The setting for masks that hide by name only.
import { patternOfMaskedNames } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { checkOptions } from '../src/check-options.js';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const load = (masked: string, byNameOnly: string) =>
  loadConfiguration({
    environment: { GREVY_REST_MASKEDVARIABLES: masked, GREVY_REST_MASKEDBYNAMEONLY: byNameOnly },
  }).server;

it('gives both APIs a list that has each name', () => {
  const { rest, gateway } = load('iban, *Amount', '*amount');

  expect(gateway.settings.hiddenNames).toEqual(rest.maskedVariables);
  expect(rest.maskedVariables).toEqual(expect.arrayContaining(['iban', '*Amount']));
  const pattern = patternOfMaskedNames(rest.maskedVariables);
  expect(['iban', 'netAmount'].map((name) => pattern.exec(name)[1])).toEqual([undefined, 'netAmount']);
});

it('gives options with which a server starts', () => {
  expect(() => checkOptions({ ...load('iban', 'iban'), environment: {} })).not.toThrow();
});

it('rejects an entry that is not masked at all', () => {
  expect(() => load('iban', 'amount')).toThrow(
    "has 'amount', which is no entry of grevy.rest.maskedVariables",
  );
});

it('gives the gateway no names to hide without masks', () => {
  expect(loadConfiguration({ environment: {} }).server.gateway.settings.hiddenNames).toBeUndefined();
});
