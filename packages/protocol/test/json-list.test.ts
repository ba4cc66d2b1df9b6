import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { JsonList, type JsonText } from '../src/index.js';

const textOf = (value: unknown) => JSON.stringify(value) as JsonText;
const listOf = (items: readonly unknown[]) => JsonList.of(textOf(items)) as JsonList;

describe('JsonList', () => {
  propertyTest(
    'is the list of its items, whatever was replaced or appended, and leaves the original as it was',
    { quick: 10, full: 100 },
    async (numRuns) => {
      await fc.assert(
        fc.property(
          fc.integer({ min: 0, max: 200 }),
          fc.array(fc.tuple(fc.nat(), fc.jsonValue())),
          fc.nat(900),
          (size, changes, startLength) => {
            const items = Array.from({ length: size }, (_, index): unknown => index);
            const original = listOf(items);
            const expected = [...items];
            let list = original;
            for (const [at, item] of changes) {
              const index = at % 2 === 0 ? expected.length : at % (expected.length + 1);
              expected[index] = item;
              list = list.with(index, textOf(item));
              expect(list.textStart(startLength)).toBe(textOf(expected).slice(0, startLength));
              expect(list.textLength).toBe(textOf(expected).length);
              expect(list.at(index)).toBe(textOf(item));
            }
            expect([list.size, list.text]).toEqual([expected.length, textOf(expected)]);
            expect(JsonList.of(list.text)?.items).toEqual(expected.map(textOf));
            expect(original.items).toEqual(items.map(textOf));
          },
        ),
        { numRuns },
      );
    },
  );

  it('begins as nulls', () => {
    expect(JsonList.textOfNulls(0)).toBe('[]');
    expect(JsonList.textOfNulls(3)).toBe('[null,null,null]');
  });

  it('is made of lists only', () => {
    for (const text of ['{"a":[1]}', 'null', '"[1]"', '1']) {
      expect(JsonList.of(text as JsonText)).toBeUndefined();
    }
    expect(listOf([]).size).toBe(0);
  });

  it('leaves no gap behind its end', () => {
    expect(() => listOf([null]).with(2, textOf(1))).toThrow(RangeError);
  });
});
