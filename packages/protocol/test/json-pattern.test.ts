import * as fc from 'fast-check';
import { expect } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { JsonPattern } from '../src/codec/json-pattern.js';
import { keyToText, makeKey, NO_KEY } from '../src/key.js';

/** Numbers of which many follow each other, have other digits in the end only, or one digit more. */
const arbitraryInteger = fc.oneof(
  fc.integer({ min: -3, max: 12 }),
  fc
    .tuple(fc.integer({ min: 1, max: 15 }), fc.integer({ min: -3, max: 3 }))
    .map(([e, step]) => 10 ** e + step),
  fc.maxSafeInteger(),
);

const arbitraryKey = fc.oneof(
  fc.constant(NO_KEY),
  fc
    .tuple(
      fc.constantFrom(1, 2, 4, 255),
      fc.constantFrom(1, 99, 1e8, 1e8 + 1, 86_314_751, 86_314_752, 2 ** 40),
    )
    .map(([partitionId, counter]) => makeKey(partitionId, counter)),
);

propertyTest(
  'whatever was written before, the JSON has the integers that were set last',
  { quick: 30, full: 300 },
  async (numRuns) => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(arbitraryInteger, arbitraryKey), { minLength: 2 }), (steps) => {
        const pattern = new JsonPattern(['{"ü":', ',"key":', '}']);
        for (const [integer, key] of steps) {
          pattern.setInteger(0, integer);
          pattern.setKey(1, key);
          const expected = `{"ü":${integer},"key":${keyToText(key)}}`;
          expect(Buffer.from(pattern.bytes).toString()).toBe(expected);
        }
      }),
      { numRuns },
    );
  },
);
