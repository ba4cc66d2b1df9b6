// Readers of the log get a document of variables as the records of its members (ADR 380).
import * as fc from 'fast-check';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import { expect, test } from 'vitest';
import { DecodeError } from '../src/codec/decode-error.js';
import {
  type AnyRecord,
  BatchWriter,
  decodeRecords,
  decodeStoredRecords,
  documentFromEntries,
  encodeRecord,
  JsonDemand,
  lastPositionOf,
  makeKey,
  PLAIN_ENVELOPE,
  RECORD_FORMATS,
  StoredRecords,
  VALUE_TYPES,
} from '../src/index.js';

const SCOPE_KEY = makeKey(1, 5);

function variableEvent(intent: string, position: number, fields: object): AnyRecord {
  const keys = { scopeKey: SCOPE_KEY, processInstanceKey: SCOPE_KEY, processDefinitionKey: makeKey(1, 1) };
  return {
    ...PLAIN_ENVELOPE,
    position,
    key: makeKey(1, 100 + position),
    timestamp: 7,
    recordType: 'EVENT',
    valueType: 'VARIABLE',
    intent,
    brokerVersion: '8.3.13',
    partitionId: 1,
    value: VALUE_TYPES.VARIABLE.value.create({ ...keys, bpmnProcessId: 'order', ...fields }),
  } as AnyRecord;
}

function encode(records: readonly AnyRecord[]): Uint8Array {
  const writer = new BatchWriter();
  writer.reset(true);
  for (const record of records) encodeRecord(writer, record);
  return writer.bytes().slice();
}

function readingsOf(payload: Uint8Array, demand: JsonDemand) {
  const stored = new StoredRecords(payload, demand);
  return stored.positions.map((position, index) => ({
    position,
    kind: stored.kinds[index],
    mayBeLeftOut: stored.mayBeLeftOut(index),
    jsonLength: stored.jsonLength(index),
    json: Buffer.from(stored.json(index)).toString(),
    envelope: stored.envelope(index),
    record: stored.record(index),
  }));
}

const text = fc.string({
  unit: fc.constantFrom('a', '"', '\\', ',', ':', '}', '\n', 'é', '😀'),
  maxLength: 60,
});
const value = fc
  .oneof(text, fc.integer(), fc.array(text), fc.dictionary(text, text))
  .map((each) => JSON.stringify(each));
const members = fc.uniqueArray(fc.tuple(text, value), { minLength: 2, selector: ([name]) => name });

propertyTest(
  'every way to read a batch gives the records of the members',
  { quick: 20, full: 300 },
  async (numRuns) => {
    await fc.assert(
      fc.property(members, fc.constantFrom(...RECORD_FORMATS), fc.boolean(), (entries, format, wantsJson) => {
        const document = variableEvent('DOCUMENT_CREATED', 2, {
          name: '',
          value: documentFromEntries(entries),
          itemIndex: entries.length - 1,
        });
        const singles = entries.map(([name, value], index) =>
          variableEvent('CREATED', 2 + index, { name, value }),
        );
        const around = (records: readonly AnyRecord[]) => [
          variableEvent('UPDATED', 1, { name: 'before', value: '1' }),
          ...records,
          variableEvent('UPDATED', 2 + entries.length, { name: 'after', value: '2' }),
        ];
        const demand = () => {
          const fresh = new JsonDemand(format);
          if (wantsJson) fresh.add(document);
          return fresh;
        };
        const payload = encode(around([document]));

        expect(lastPositionOf(document)).toBe(singles.at(-1).position);
        expect(decodeStoredRecords(payload)).toEqual(around([document]));
        expect(decodeRecords(payload)).toEqual(around(singles));
        expect(readingsOf(payload, demand())).toEqual(readingsOf(encode(around(singles)), demand()));
      }),
      { numRuns },
    );
  },
);

test.each([
  ['{"a":1,"b":2}', 2_000_000_000],
  ['{"a":1,"b":2}', 0],
  ['{"a":1,"b":"2', 1],
])('the document %s with the last index %i is reported as damaged', (value, itemIndex) => {
  const payload = encode([variableEvent('DOCUMENT_CREATED', 1, { name: '', value, itemIndex })]);

  expect(() => decodeRecords(payload)).toThrow(DecodeError);
  expect(() => new StoredRecords(payload, new JsonDemand())).toThrow(DecodeError);
});
