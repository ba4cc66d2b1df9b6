// Values behind a comma are skipped by a regular expression if they look canonical. Behind a space they are read one by one.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { canonicalJson } from '../src/canonical-json.js';

const scalar = fc.oneof(
  fc.stringMatching(/^-?[0-9]{1,9}\.[0-9]{1,10}$/),
  fc.stringMatching(/^-?[0-9]{1,3}(\.[01]{0,2})?(e-?[0-9])?$/),
  fc.bigInt({ min: -(2n ** 65n), max: 2n ** 65n }).map(String),
  fc
    .string({
      unit: fc.constantFrom('a', 'é', '😀', '\ud800', '\n', '\x7f', "'", '\\/', '\\"', '\\u0041', ']'),
    })
    .map((text) => `"${text}"`),
  fc.constantFrom('true', 'false', 'null', 'nullx', '-0', '0', '', '9999999.99999999', '10000000.5', "'a'"),
);

propertyTest(
  'gives compact JSON the same canonical form as JSON with spaces',
  { quick: 300, full: 3_000 },
  async (numRuns) => {
    const read = (text: string) => {
      const result = canonicalJson(text);
      return result.kind === 'value' ? result.text : result.kind;
    };
    await fc.assert(
      fc.property(fc.array(scalar, { minLength: 1, maxLength: 2 }), (values) => {
        const items = ['1', ...values];
        const members = items.map((value, index) => `"n${index}":${value}`);
        expect(read(`[${items.join(',')}]`)).toBe(read(`[${items.join(', ')}]`));
        expect(read(`{${members.join(',')}}`)).toBe(read(`{${members.join(', ')}}`));
      }),
      { numRuns },
    );
  },
);

it('reads a list of a million items', () => {
  const list = `[${'12.5,'.repeat(1_000_000)}1.50]`;
  expect(canonicalJson(list)).toMatchObject({ kind: 'value', text: list.replace('1.50', '1.5') });
});
