import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { BatchWriter } from '../src/codec/batch-writer.js';
import { DecodeError } from '../src/codec/decode-error.js';
import { JsonBytes } from '../src/codec/json-bytes.js';
import { encodeRecord } from '../src/record-codec.js';
import { recordToJson } from '../src/record-json.js';
import type { AnyRecord } from '../src/record.js';
import { JsonDemand, StoredRecords } from '../src/stored-records.js';
import { VALUE_TYPES } from '../src/value-types.js';
import { arbitraryRecord } from './arbitrary-records.js';

function encode(records: readonly AnyRecord[]): Uint8Array {
  const writer = new BatchWriter();
  for (const record of records) encodeRecord(writer, record);
  return writer.bytes().slice();
}

const jsonOf = (stored: StoredRecords): readonly string[] =>
  stored.positions.map((_, index) => Buffer.from(stored.json(index)).toString());

/** Records of which some have the value of the one before, as those of an element instance do. */
const arbitraryBatch = fc
  .array(fc.tuple(arbitraryRecord, fc.boolean()), { minLength: 1, maxLength: 8 })
  .map((drawn) =>
    drawn.flatMap(([record, isRepeated]): AnyRecord[] =>
      isRepeated ? [record, { ...record, recordType: 'EVENT', timestamp: 7 }] : [record],
    ),
  );

/** As if the JSON of these had been asked for before. */
function demandOf(records: readonly AnyRecord[]): JsonDemand {
  const demand = new JsonDemand();
  for (const record of records) demand.add(record);
  return demand;
}

describe('the JSON of stored records', () => {
  test(
    'is that of the decoded ones, for every value type, whatever was asked for before',
    { tags: 'long' },
    async () => {
      await fc.assert(
        fc.property(arbitraryBatch, fc.iterator(fc.boolean(), { minLength: Infinity }), (records, wishes) => {
          const demand = demandOf(records.filter(() => wishes.next().value));
          const stored = new StoredRecords(encode(records), demand);
          expect(jsonOf(stored)).toEqual(records.map(recordToJson));
          const copied = new JsonBytes(1);
          const lengths = records.map((_, index) => {
            stored.copyJson(index, copied);
            return stored.jsonLength(index);
          });
          const isThere = (_: unknown, index: number) => lengths[index] !== 0;
          expect(Buffer.from(copied.bytes()).toString()).toBe(
            records.filter(isThere).map(recordToJson).join(''),
          );
        }),
        { numRuns: 400 },
      );
    },
  );

  propertyTest('is escaped alike, however long the text is', { quick: 10, full: 100 }, async (numRuns) => {
    const special = fc.string({
      unit: fc.constantFrom('a', '"', '\\', '\n', '\u0001', '\u007f', 'é', '€', '\uffff', '😀', '\u{10ffff}'),
      size: 'large',
      maxLength: 20_000,
    });
    await fc.assert(
      fc.property(arbitraryRecord, special, (record, text) => {
        const value = VALUE_TYPES.SIGNAL.value.create({ signalName: text });
        const signal = { ...record, valueType: 'SIGNAL', intent: 'BROADCASTED', value } as AnyRecord;
        expect(jsonOf(new StoredRecords(encode([signal]), demandOf([signal])))).toEqual([
          recordToJson(signal),
        ]);
      }),
      { numRuns },
    );
  });
});

propertyTest('envelopes and values are those of the records', { quick: 30, full: 300 }, async (numRuns) => {
  await fc.assert(
    fc.property(arbitraryBatch, (records) => {
      const stored = new StoredRecords(encode(records), demandOf(records.slice(1)));
      expect(records.map((_, index) => stored.envelope(index))).toEqual(
        records.map((record) => ({ ...record, value: undefined })),
      );
      expect(records.map((_, index) => stored.record(index))).toStrictEqual(records);
      expect(stored.positions).toEqual(records.map(({ position }) => position));
      expect(stored.timestamps).toEqual(records.map(({ timestamp }) => timestamp));
      expect(stored.kinds).toMatchObject(
        records.map(({ recordType, valueType, intent }) => ({ recordType, valueType, intent })),
      );
    }),
    { numRuns },
  );
});

test('any bytes end in records or in a decode error', { tags: 'long' }, async () => {
  await fc.assert(
    fc.property(arbitraryBatch, fc.nat(), fc.nat(255), (records, at, byte) => {
      const bytes = encode(records);
      bytes[at % bytes.length] = byte;
      try {
        new StoredRecords(bytes, demandOf(records));
      } catch (error) {
        expect(error).toBeInstanceOf(DecodeError);
      }
    }),
    { numRuns: 1_000 },
  );
});

propertyTest(
  'whole records are read at once when the batch before was read so, and all answers stay the same',
  { quick: 10, full: 100 },
  async (numRuns) => {
    await fc.assert(
      fc.property(arbitraryBatch, arbitraryBatch, (before, records) => {
        const demand = new JsonDemand();
        new StoredRecords(encode(before), demand).record(0);
        const stored = new StoredRecords(encode(records), demand);
        expect(stored.positions).toEqual(records.map(({ position }) => position));
        expect(stored.timestamps).toEqual(records.map(({ timestamp }) => timestamp));
        expect(stored.kinds).toMatchObject(
          records.map(({ recordType, valueType, intent }) => ({ recordType, valueType, intent })),
        );
        expect(records.map((_, index) => stored.envelope(index))).toEqual(records);
        expect(records.map((_, index) => stored.record(index))).toStrictEqual(records);
        expect(jsonOf(stored)).toEqual(records.map(recordToJson));
      }),
      { numRuns },
    );
  },
);
