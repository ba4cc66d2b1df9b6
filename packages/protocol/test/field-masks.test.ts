// An object with more than 30 fields has several masks.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { BatchReader } from '../src/codec/batch-reader.js';
import { BatchWriter } from '../src/codec/batch-writer.js';
import { JsonBytes } from '../src/codec/json-bytes.js';
import { object } from '../src/schema/object.js';
import { SINCE_8_3, STORED_ONLY_SINCE_1_1 } from '../src/schema/since.js';

/** The fields are `f0`, `f1` and so on. JSON does not show the new ones. */
function schemaOf(length: number, isNew = (index: number) => index >= 28) {
  const entryOf = (field, index) => [
    `f${index}`,
    field.int(0, isNew(index) ? STORED_ONLY_SINCE_1_1 : SINCE_8_3),
  ];
  return object((field) => Object.fromEntries(Array.from({ length }, (_, index) => entryOf(field, index))), {
    constant: '1',
  });
}

function bytesOf(schema, fields: object): Uint8Array {
  const writer = new BatchWriter();
  schema.encode(writer, schema.create(fields));
  return writer.bytes();
}

tableTest([29, 30, 31, 60, 61, 100])(
  'an object of %i fields is read, skipped and copied as JSON',
  async (length) => {
    const schemas = [
      schemaOf(length),
      schemaOf(length, () => false),
      schemaOf(length, (index) => index < 30),
    ];
    const setFields = fc.dictionary(
      fc.nat(length - 1).map((index) => `f${index}`),
      fc.integer(),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...schemas), setFields, (schema, fields) => {
        const value = schema.create(fields);
        const [read, skipped, copied] = [1, 2, 3].map(() => new BatchReader(bytesOf(schema, fields)));
        const json = new JsonBytes();

        schema.skip(skipped);
        schema.copyJson['8.10'](copied, json);

        expect(schema.decode(read)).toEqual(value);
        expect(Buffer.from(json.bytes()).toString()).toBe(schema.toJson(value, '8.10'));
        expect([read.atEnd, skipped.atEnd, copied.atEnd]).toEqual([true, true, true]);
        const hasNew = schema.fields.some(([name, { since }]) => since !== SINCE_8_3 && value[name] !== 0);
        expect([skipped.hasMetNewerFields, copied.hasMetNewerFields]).toEqual([hasNew, hasNew]);
      }),
    );
  },
);

test('new fields change no byte unless they are set', () => {
  expect(bytesOf(schemaOf(100), { f0: 1, f27: 2 })).toEqual(bytesOf(schemaOf(28), { f0: 1, f27: 2 }));
});

test('the second mask follows the fields of the first', () => {
  expect([...bytesOf(schemaOf(40), { f0: 1, f31: 3 })]).toEqual([0x81, 0x80, 0x80, 0x80, 0x04, 2, 0b10, 6]);
});

test.each([28, 30, 31, 60])('a reader that knows %i fields stops at a later one', (length) => {
  const reader = new BatchReader(bytesOf(schemaOf(100), { f60: 1 }));
  expect(() => schemaOf(length).decode(reader)).toThrow('a newer version wrote it');
});
