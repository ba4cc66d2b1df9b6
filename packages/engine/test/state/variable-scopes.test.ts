// Which variables a scope sees, and in which order (spec 13 §8.1).
import { documentEntries, makeKey, type JsonText, type Key } from '@grevy/protocol';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { compareStoredText } from '../../src/state/storage-order.js';
import { visibleVariables, type VariableScopes } from '../../src/state/variable-scopes.js';

const names = fc.uniqueArray(fc.stringMatching(/^[a-cä]{1,2}$/), { maxLength: 12 });

/** The innermost scope first; the value of a variable is the depth of its scope. */
function scopesWith(namesOfScopes: readonly (readonly string[])[]): VariableScopes {
  const depthOf = (scopeKey: Key): number => scopeKey - makeKey(1, 0);
  const scopes: VariableScopes = {
    parentScopeOf: (key) =>
      depthOf(key) + 1 < namesOfScopes.length ? makeKey(1, depthOf(key) + 1) : undefined,
    localVariable: (scopeKey, name) => scopes.localVariables(scopeKey).find((each) => each.name === name),
    localVariables: (scopeKey) =>
      (namesOfScopes[depthOf(scopeKey)] ?? []).map((name) => ({
        key: scopeKey,
        scopeKey,
        name,
        value: String(depthOf(scopeKey)) as JsonText,
      })),
  };
  return scopes;
}

propertyTest(
  'given any scopes, then inner ones come first and hide outer ones, and each is in the order of storage',
  { quick: 30, full: 300 },
  async (numRuns) => {
    await fc.assert(
      fc.property(fc.array(names, { minLength: 1, maxLength: 4 }), names, (scopes, fetched) => {
        const expected = scopes
          .flatMap((local, depth) => [...local].sort(compareStoredText).map((name) => [name, String(depth)]))
          .filter(([name], index, all) => all.findIndex(([other]) => other === name) === index)
          .filter(([name = '']) => fetched.length === 0 || fetched.includes(name));

        const document = visibleVariables(scopesWith(scopes), makeKey(1, 0), fetched);

        expect(documentEntries(document)).toEqual(expected);
      }),
      { seed: 1, numRuns },
    );
  },
);
