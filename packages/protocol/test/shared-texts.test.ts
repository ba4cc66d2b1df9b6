// A batch has each long JSON text once, and its readers notice nothing of that (ADR 244).
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { BatchReader } from '../src/codec/batch-reader.js';
import { BatchWriter } from '../src/codec/batch-writer.js';
import { DecodeError } from '../src/codec/decode-error.js';
import { decodeRecord, encodeRecord } from '../src/record-codec.js';
import { recordToJsonIn } from '../src/record-json.js';
import type { AnyRecord } from '../src/record.js';
import { RECORD_FORMATS } from '../src/schema/since.js';
import { JsonDemand, StoredRecords } from '../src/stored-records.js';
import { arbitraryRecord } from './arbitrary-records.js';
import { recordOf, SCOPE_KEY, variableRecord } from './plain-records.js';

function encode(records: readonly AnyRecord[], sharesTexts = true): Uint8Array {
  const writer = new BatchWriter();
  writer.reset(sharesTexts);
  for (const record of records) encodeRecord(writer, record);
  return writer.bytes().slice();
}

function decode(bytes: Uint8Array): AnyRecord[] {
  const reader = new BatchReader(bytes);
  const records: AnyRecord[] = [];
  while (!reader.atEnd) records.push(decodeRecord(reader));
  return records;
}

const documentOf = (values: readonly string[]) =>
  `{${values.map((value, i) => `"v${i}":${value}`).join(',')}}`;

const signal = (variables: string, envelope = {}) =>
  recordOf('SIGNAL', 'BROADCASTED', { signalName: 's', variables }, envelope);

/** Documents, and values that are parts of them in any order, cut anywhere, also inside a surrogate pair. */
function arbitraryBatch(units: readonly string[]): fc.Arbitrary<AnyRecord[]> {
  const value = fc.string({ unit: fc.constantFrom(...units), maxLength: 90, size: 'max' });
  const values = fc.array(value, { minLength: 1, maxLength: 5 });
  const step = fc.tuple(fc.nat(5), fc.nat(), fc.nat(), fc.nat(400), fc.nat(8));
  return fc
    .tuple(fc.array(values, { minLength: 1, maxLength: 3 }), fc.array(step, { minLength: 5, maxLength: 30 }))
    .map(([documents, steps]) =>
      steps.map(([kind, which, at, length, sourceRecordPosition], position) => {
        const parts = documents[which % documents.length];
        const document = documentOf(parts);
        const envelope = { position, sourceRecordPosition };
        if (kind < 2) return signal(document, { ...envelope, recordType: kind === 0 ? 'COMMAND' : 'EVENT' });
        const start = at % document.length;
        const cutsAnywhere = kind === 5 && units.includes('\ud83d');
        const text = cutsAnywhere ? document.slice(start, start + length) : parts[at % parts.length];
        return variableRecord('CREATED', SCOPE_KEY, 'v', text, envelope);
      }),
    );
}

const WELL_FORMED = fc.oneof(
  arbitraryBatch(['a', 'b', '"', '\\']),
  arbitraryBatch(['a']),
  arbitraryBatch(['a', 'é', '€', '\ufeff', '\u0000']),
  arbitraryBatch(['a', 'é', '😀']),
  fc.array(arbitraryRecord, { minLength: 1, maxLength: 4 }).map((records) => {
    return [...records, ...structuredClone(records)];
  }),
);

propertyTest('the records are read as they were written', { quick: 20, full: 200 }, async (numRuns) => {
  let shorter = 0;
  await fc.assert(
    fc.property(WELL_FORMED, (records) => {
      const bytes = encode(records);
      expect(decode(bytes)).toEqual(records);
      if (bytes.length < encode(records, false).length) shorter += 1;
    }),
    { numRuns },
  );
  expect(shorter).toBeGreaterThan(numRuns / 2);
});

propertyTest(
  'halves of surrogate pairs are read as from a batch that shares nothing',
  { quick: 15, full: 150 },
  async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryBatch(['a', '€', '😀', '\ud83d', '\ude00']), (records) => {
        expect(decode(encode(records))).toEqual(decode(encode(records, false)));
      }),
      { numRuns },
    );
  },
);

propertyTest(
  'the JSON that is written from the bytes is that of the records, in every format',
  { quick: 10, full: 100 },
  async (numRuns) => {
    await fc.assert(
      fc.property(WELL_FORMED, fc.constantFrom(...RECORD_FORMATS), fc.nat(3), (records, format, skipped) => {
        const demand = new JsonDemand(format);
        for (const record of records.slice(skipped * 4)) demand.add(record);
        const [shared, plain] = [true, false].map(
          (shares) => new StoredRecords(encode(records, shares), demand),
        );
        records.forEach((record, index) => {
          const json = Buffer.from(shared.json(index)).toString();
          expect(json).toBe(Buffer.from(plain.json(index)).toString());
          if (!shared.mayBeLeftOut(index)) expect(json).toBe(recordToJsonIn(format, record));
          expect(shared.envelope(index)).toEqual(plain.envelope(index));
        });
      }),
      { numRuns },
    );
  },
);

propertyTest(
  'damaged bytes end in records or in a decode error',
  { quick: 15, full: 150 },
  async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryBatch(['a', '€']), fc.nat(), (records, at) => {
        const demand = new JsonDemand();
        for (const record of records) demand.add(record);
        for (const byte of [0, 1, 0x7f, 0x80, 0xff]) {
          const bytes = encode(records);
          bytes[bytes.length - 1 - (at % Math.min(bytes.length, 120))] = byte;
          for (const read of [() => decode(bytes), () => new StoredRecords(bytes, demand)]) {
            try {
              read();
            } catch (error) {
              expect(error).toBeInstanceOf(DecodeError);
            }
          }
        }
      }),
      { numRuns },
    );
  },
);

test('a reference beyond its own place, or into a character, is a decode error', () => {
  const read = (...reference: number[]) => {
    const reader = new BatchReader(Uint8Array.of(3, ...Buffer.from('€'), 0, ...reference));
    reader.sharesTexts = true;
    return [reader.readJson(), reader.readJson()];
  };

  expect(read(3, 1)).toEqual(['€', '€']);
  expect(() => read(4, 1)).toThrow('Expected a reference to earlier bytes');
  expect(() => read(1, 100)).toThrow('Expected a reference to earlier bytes');
  expect(() => read(2, 2)).toThrow('not UTF-8');
  expect(() => read(3)).toThrow('the batch ends');
});

test.each(['x', '€'])('the results of many commands refer to their own, with %s in the values', (unit) => {
  const valuesOf = (command: number) => [1, 2, 3].map((i) => `"${command}-${i}-${unit.repeat(1_000)}"`);
  const positions = Array.from({ length: 20 }, (_, index) => index + 1);
  const commands = positions.map((position) =>
    signal(documentOf(valuesOf(position)), { position, recordType: 'COMMAND' }),
  );
  const results = positions.flatMap((sourceRecordPosition) => [
    ...valuesOf(sourceRecordPosition).map((value) =>
      variableRecord('CREATED', SCOPE_KEY, 'v', value, { sourceRecordPosition }),
    ),
    signal(documentOf(valuesOf(sourceRecordPosition)), { sourceRecordPosition }),
  ]);

  const bytes = encode([...commands, ...results]);

  expect(decode(bytes)).toEqual([...commands, ...results]);
  expect(bytes.length - encode(commands).length).toBeLessThan(50 * results.length);
});

test('the first record of such a batch has the flag at which older versions stop', () => {
  const [flags, extension] = encode([signal('{}')]);

  expect([flags & 0b11, extension]).toEqual([0b11, 0x80]);
});
