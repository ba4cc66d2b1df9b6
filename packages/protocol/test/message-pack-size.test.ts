import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { canonicalJson } from '../src/canonical-json.js';
import { jsonTextSize, utf8Size } from '../src/message-pack-size.js';
import { estimateRecordSize, measureRecordSize } from '../src/record-size.js';
import { arbitraryRecord } from './arbitrary-records.js';

function sizeOf(json: string): number {
  const result = canonicalJson(json);
  if (result.kind !== 'value') throw new Error(result.kind);
  return jsonTextSize(result.text);
}

/** A list of this many zeros. */
const zeros = (items: number): string => `[${Array<string>(items).fill('0').join()}]`;

describe('the MessagePack size of canonical JSON text', () => {
  // By the formats of the MessagePack specification.
  const sizes: readonly (readonly [json: string, bytes: number])[] = [
    ['null', 1],
    ['true', 1],
    ['false', 1],
    ['127', 1],
    ['128', 2],
    ['255', 2],
    ['256', 3],
    ['65535', 3],
    ['65536', 5],
    ['4294967295', 5],
    ['4294967296', 9],
    ['18446744073709551615', 9],
    ['9'.repeat(100), 102],
    ['-32', 1],
    ['-33', 2],
    ['-128', 2],
    ['-129', 3],
    ['-32768', 3],
    ['-32769', 5],
    ['-2147483648', 5],
    ['-2147483649', 9],
    ['0.5', 9],
    ['1e40', 9],
    ['""', 1],
    ['"abc"', 4],
    [`"${'a'.repeat(31)}"`, 32],
    [`"${'a'.repeat(32)}"`, 34],
    [`"${'a'.repeat(256)}"`, 259],
    [`"${'a'.repeat(65_536)}"`, 65_541],
    ['"ä"', 3],
    ['"Я"', 3],
    ['"中"', 4],
    ['"😀"', 5],
    [String.raw`"\n\"\\"`, 4],
    [String.raw`"\u0001\u4e2d"`, 5],
    ['[]', 1],
    ['{}', 1],
    ['[[],{}]', 3],
    ['{"a":{"b":[1,-1,true]},"c":"x"}', 14],
    [zeros(15), 16],
    [zeros(16), 19],
    [zeros(65_536), 65_541],
  ];
  it.each(sizes.map(([json, bytes]) => [json.slice(0, 40), bytes, json] as const))(
    '%s: %i',
    (_, bytes, json) => {
      expect(sizeOf(json)).toBe(bytes);
    },
  );
});

it('the UTF-8 size of a text is what an encoder needs', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      expect(utf8Size(text)).toBe(new TextEncoder().encode(text).length);
    }),
  );
});

propertyTest(
  'the estimate of a record is never below its size',
  { quick: 50, full: 500 },
  async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryRecord, (record) => {
        expect(estimateRecordSize(record)).toBeGreaterThanOrEqual(measureRecordSize(record));
      }),
      { numRuns },
    );
  },
);

it('JSON text takes at most three bytes per character, which the estimate relies on', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), (value) => {
      const result = canonicalJson(JSON.stringify([value]));
      fc.pre(result.kind === 'value');
      expect(jsonTextSize(result.text)).toBeLessThanOrEqual(3 * result.text.length);
    }),
  );
});
