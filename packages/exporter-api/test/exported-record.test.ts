import {
  BatchWriter,
  encodeRecord,
  JsonBytes,
  JsonDemand,
  recordToJson,
  StoredRecords,
} from '@grevy/protocol';
import { expect, test } from 'vitest';
import { ExportedRecord } from '../src/exported-record.js';
import { exampleRecord } from '../src/testing/index.js';

const RECORDS = [
  exampleRecord('JOB', { position: 7, value: { type: 'pay', errorMessage: 'no "card" 😀' } }, '8.10'),
  exampleRecord('SIGNAL', { position: 8 }, '8.10'),
];

function ofLog(): readonly ExportedRecord[] {
  const writer = new BatchWriter();
  for (const record of RECORDS) encodeRecord(writer, record);
  const demand = new JsonDemand();
  for (const record of RECORDS.slice(1)) demand.add(record);
  const batch = new StoredRecords(writer.bytes().slice(), demand);
  return RECORDS.map((_, index) => new ExportedRecord(batch, index));
}

function writtenJson(exported: ExportedRecord): string {
  const json = new JsonBytes();
  exported.writeJson(json);
  return Buffer.from(json.bytes()).toString();
}

const shown = (exported: ExportedRecord) => ({
  position: exported.position,
  timestamp: exported.timestamp,
  valueType: exported.valueType,
  recordType: exported.recordType,
  key: exported.envelope.key,
  jsonLength: exported.jsonLength,
  written: writtenJson(exported),
  record: exported.record,
  readable: exported.readable,
  json: exported.toJson(),
  jsonBytes: Buffer.from(exported.toJsonBytes()).toString(),
});

test('a record of the log shows what one that was made for a test shows', () => {
  expect(ofLog().map(shown)).toEqual(RECORDS.map((record) => shown(ExportedRecord.inFormat('8.3', record))));
  expect(ofLog().map((exported) => exported.toJson())).toEqual(RECORDS.map(recordToJson));
});

test('given a record that has released its batch, then it shows the same', () => {
  const [detached, other] = ofLog();
  detached?.toJsonBytes();
  detached?.detach();
  other?.detach();
  expect([detached, other].map((exported) => exported && shown(exported))).toEqual(ofLog().map(shown));
});
