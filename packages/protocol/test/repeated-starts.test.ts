// The header of an idempotency key, and the text by which two requests' variables are compared.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { idempotencyHeaderOf, idempotencyKeyIn } from '../src/idempotency-header.js';
import { withSortedProperties } from '../src/sorted-json.js';

it.each([
  ['order 1', 'order 1'],
  ['"order 1"', 'order 1'],
  ['"a,\\"b\\\\"', 'a,"b\\'],
  [`"${'k'.repeat(255)}"`, 'k'.repeat(255)],
  ['k'.repeat(256), undefined],
  ['', undefined],
  ['""', undefined],
  ['a, a', undefined],
  ['"a", "b"', undefined],
  ['"a', undefined],
  ['"\\a"', undefined],
  ['für', undefined],
])('reads the header %s', (header, key) => {
  expect(idempotencyKeyIn(header)).toBe(key);
});

it('sends every key in a header that HTTP leaves unchanged', async () => {
  const keys = fc.string({ unit: fc.constantFrom(...' a,"\\'), minLength: 1 });
  await fc.assert(fc.property(keys, (key) => idempotencyKeyIn(idempotencyHeaderOf(key).trim()) === key));
});

it('sorts the properties at every level, and keeps everything else', async () => {
  expect(withSortedProperties('{"b":[2,{"y":"},","x":{}},[1]],"a":9007199254740993,"\\"":[]}')).toBe(
    '{"\\"":[],"a":9007199254740993,"b":[2,{"x":{},"y":"},"},[1]]}',
  );
  const reversed = (_name, value) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).reverse()) : value;
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = JSON.stringify({ value });
      const sorted = withSortedProperties(text);
      expect(JSON.parse(sorted)).toEqual(JSON.parse(text));
      expect(withSortedProperties(JSON.stringify(JSON.parse(text), reversed))).toBe(sorted);
    }),
  );
});

it('sorts a document that is nested deeper than the stack', { tags: 'long' }, () => {
  const depth = 30_000;
  expect(withSortedProperties(`${'{"b":1,"a":'.repeat(depth)}0${'}'.repeat(depth)}`)).toBe(
    `${'{"a":'.repeat(depth)}0${',"b":1}'.repeat(depth)}`,
  );
});
