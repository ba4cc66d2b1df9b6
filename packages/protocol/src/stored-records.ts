/**
 * The records of a batch as the log has them, each read only as far as somebody asks: most exporters want the JSON of
 * some records and nothing of the others.
 *
 * Invariant: the JSON of a record is what `recordToJsonIn` gives for it, byte for byte. It takes a fraction of the time,
 * because neither objects nor texts are made for it.
 */
import { BatchReader } from './codec/batch-reader.js';
import { integerLength, JsonBytes, keyLength } from './codec/json-bytes.js';
import { JsonPattern } from './codec/json-pattern.js';
import { utf8Bytes } from './codec/text-encoding.js';
import type { Key } from './key.js';
import { decodeRecord, envelopeOf, NO_DETAILS, readHeader, type RecordHeader } from './record-codec.js';
import { dependsOnValue, envelopeInFormat, isIntentShownIn } from './record-format/record-in-format.js';
import { kindToJson, recordToJsonIn } from './record-json.js';
import type { RecordKind } from './record-kind.js';
import type { AnyRecord, RecordEnvelope } from './record.js';
import { DEFAULT_RECORD_FORMAT, type RecordFormat } from './schema/since.js';
import type { ValueType } from './value-types.js';

/**
 * Of which value types JSON was asked for. Who has asked for one asks for the next, too, so that is made while its batch is
 * read. The same goes for whole records.
 */
export class JsonDemand {
  readonly #valueTypes = new Set<ValueType>();
  #areRecordsRead = false;

  constructor(readonly format: RecordFormat = DEFAULT_RECORD_FORMAT) {}

  add({ valueType }: Pick<RecordEnvelope, 'valueType'>): void {
    this.#valueTypes.add(valueType);
  }

  /** Somebody has read records of the batch. */
  addRecords(): void {
    this.#areRecordsRead = true;
  }

  /** Whether only records were asked for, and no JSON, since the last time that a batch wanted to know. */
  takeRecordsOnly(): boolean {
    const areRecordsRead = this.#areRecordsRead;
    this.#areRecordsRead = false;
    return areRecordsRead && this.#valueTypes.size === 0;
  }

  has(valueType: ValueType): boolean {
    return this.#valueTypes.has(valueType);
  }
}

export class StoredRecords {
  /** Of each record, as all that is indexed here. */
  readonly positions: readonly number[];
  readonly timestamps: readonly number[];
  readonly kinds: readonly Pick<RecordEnvelope, 'recordType' | 'valueType' | 'intent'>[];
  readonly #payload: Uint8Array;
  readonly #demand: JsonDemand;
  readonly #json: BatchJson;
  #envelopes: readonly RecordEnvelope[] | undefined;
  #records: readonly AnyRecord[] | undefined;

  /**
   * @param payload the batch; must not change
   * @throws {DecodeError} when the bytes are no records, or records of a newer version
   */
  constructor(payload: Uint8Array, demand: JsonDemand) {
    this.#payload = payload;
    this.#demand = demand;
    // Once instead of twice: first what is around the values, and then all of it.
    if (demand.takeRecordsOnly()) this.#records = readRecords(payload);
    this.#json =
      this.#records === undefined ? readBatch(payload, demand) : withoutJson(this.#records, demand.format);
    this.positions = this.#json.positions;
    this.timestamps = this.#json.timestamps;
    this.kinds = this.#json.kinds;
  }

  get length(): number {
    return this.positions.length;
  }

  /** Of its JSON. */
  get format(): RecordFormat {
    return this.#demand.format;
  }

  /** Whether the format may leave out the record or a part of it. Most records need not be decoded to rule that out. */
  mayBeLeftOut(index: number): boolean {
    const { doubtful } = this.#json;
    return doubtful !== undefined && doubtful.has(index);
  }

  /** What most exporters want to know of every record. */
  about(index: number): Pick<RecordEnvelope, 'position' | 'timestamp' | 'valueType' | 'recordType'> {
    const record = this.#records?.[index];
    if (record !== undefined) return record;
    const { valueType, recordType } = this.#one(this.kinds, index);
    const position = this.#one(this.positions, index);
    return { position, timestamp: this.#one(this.timestamps, index), valueType, recordType };
  }

  /** The record without its value. */
  envelope(index: number): RecordEnvelope {
    this.#envelopes ??= this.#records ?? readEnvelopes(this.#payload);
    return this.#one(this.#envelopes, index);
  }

  record(index: number): AnyRecord {
    this.#demand.addRecords();
    this.#records ??= readRecords(this.#payload);
    // `#one` sees arrays of many kinds, which makes it slow.
    return this.#records[index] ?? this.#one(this.#records, index);
  }

  /** The JSON of a record as UTF-8, in bytes of its own. */
  json(index: number): Uint8Array {
    if (this.jsonLength(index) > 0) {
      json.reset();
      this.copyJson(index, json);
      return json.bytes().slice();
    }
    const record = this.record(index);
    this.#demand.add(record);
    return utf8Bytes(recordToJsonIn(this.format, record));
  }

  /** Bytes of the JSON if its value is there already, else 0. */
  jsonLength(index: number): number {
    return this.#json.records[index]?.length ?? 0;
  }

  /** Appends JSON whose value is there already to `target`: for one record that costs less than `json`. */
  copyJson(index: number, target: JsonBytes): void {
    const record = this.#json.records[index];
    if (record === undefined) return;
    const { head, sourceRecordPosition, key, start, end } = record;
    head.setInteger(0, this.positions[index] ?? 0);
    head.setInteger(1, sourceRecordPosition);
    head.setKey(2, key);
    head.setInteger(3, this.timestamps[index] ?? 0);
    target.write(head.bytes);
    target.copy(this.#json.bytes, start, end);
  }

  #one<T>(all: readonly T[], index: number): T {
    const one = all[index];
    if (one === undefined) throw new RangeError(`Expected one of ${this.length} records, but was ${index}`);
    return one;
  }
}

/** A record whose value is there as JSON. */
interface JsonRecord {
  /** All before the value; its integers are those of the record that was written last. */
  readonly head: JsonPattern;
  readonly sourceRecordPosition: number;
  readonly key: Key;
  /** Where value and last bracket are; records that share a value share them, too. */
  readonly start: number;
  readonly end: number;
  /** Bytes of the whole JSON. */
  readonly length: number;
}

interface BatchJson {
  readonly positions: readonly number[];
  readonly timestamps: readonly number[];
  readonly kinds: StoredRecords['kinds'];
  /** Undefined for those of which no JSON was asked for. */
  readonly records: readonly (JsonRecord | undefined)[];
  /** The JSON of all values. */
  readonly bytes: Uint8Array;
  /** Indexes of the records that may be left out, if there are any. */
  readonly doubtful: ReadonlySet<number> | undefined;
}

function withoutJson(records: readonly AnyRecord[], format: RecordFormat): BatchJson {
  let doubtful: Set<number> | undefined;
  const positions: number[] = [];
  const timestamps: number[] = [];
  for (const { position, timestamp, valueType, intent } of records) {
    if (!isIntentShownIn(format, valueType, intent) || dependsOnValue(format, valueType, true)) {
      (doubtful ??= new Set()).add(positions.length);
    }
    positions.push(position);
    timestamps.push(timestamp);
  }
  return {
    positions,
    timestamps,
    kinds: records,
    records: [],
    bytes: new Uint8Array(),
    doubtful,
  };
}

function readRecords(payload: Uint8Array): readonly AnyRecord[] {
  const reader = new BatchReader(payload);
  const records: AnyRecord[] = [];
  while (!reader.atEnd) records.push(decodeRecord(reader));
  return records;
}

function readEnvelopes(payload: Uint8Array): readonly RecordEnvelope[] {
  const reader = new BatchReader(payload);
  const envelopes: RecordEnvelope[] = [];
  while (!reader.atEnd) {
    const header = readHeader(reader);
    envelopes.push(envelopeOf(header, reader));
    if (!reader.previous.hasSameValue) header.kind.schema.skip(reader);
  }
  return envelopes;
}

const json = new JsonBytes();

/** An id is one byte. */
const MAX_VALUE_TYPE_ID = 255;

/** Where the JSON of the last value of each value type is, by its id, for the records that share it. */
const valueStarts = new Uint32Array(MAX_VALUE_TYPE_ID + 1);
const valueEnds = new Uint32Array(MAX_VALUE_TYPE_ID + 1);
/** 1 where that value decides what the format shows of its records. */
const valueDecides = new Uint8Array(MAX_VALUE_TYPE_ID + 1);

const END = utf8Bytes('}');

function readBatch(payload: Uint8Array, demand: JsonDemand): BatchJson {
  const reader = new BatchReader(payload);
  const { previous } = reader;
  const { format } = demand;
  let doubtful: Set<number> | undefined;
  const positions: number[] = [];
  const timestamps: number[] = [];
  const kinds: RecordKind[] = [];
  const records: (JsonRecord | undefined)[] = [];
  // Of the integers that are the same for all records of a command.
  const shared = { sourceRecordPosition: 0, timestamp: 0, length: 2 };
  json.reset();
  valueEnds.fill(0);
  while (!reader.atEnd) {
    const header = readHeader(reader);
    const { kind, key } = header;
    const { valueTypeId } = kind;
    const isAskedFor = demand.has(kind.valueType);
    positions.push(previous.position);
    timestamps.push(previous.timestamp);
    kinds.push(kind);
    if (!previous.hasSameValue) {
      valueStarts[valueTypeId] = json.length;
      reader.hasMetNewerFields = false;
      if (isAskedFor) {
        kind.schema.copyJson[format](reader, json);
        json.write(END);
      } else {
        kind.schema.skip(reader);
      }
      valueEnds[valueTypeId] = json.length;
      valueDecides[valueTypeId] = Number(dependsOnValue(format, kind.valueType, reader.hasMetNewerFields));
    }
    if (valueDecides[valueTypeId] === 1 || !kind.formats.includes(format)) {
      (doubtful ??= new Set()).add(records.length);
    }
    if (!isAskedFor) {
      records.push(undefined);
      continue;
    }
    const start = valueStarts[valueTypeId] ?? 0;
    const end = valueEnds[valueTypeId] ?? 0;
    if (end === 0) throw reader.error(`Expected a value, but the first ${kind.valueType} record has none`);
    const { position, sourceRecordPosition, timestamp } = previous;
    if (sourceRecordPosition !== shared.sourceRecordPosition || timestamp !== shared.timestamp) {
      shared.sourceRecordPosition = sourceRecordPosition;
      shared.timestamp = timestamp;
      shared.length = integerLength(sourceRecordPosition) + integerLength(timestamp);
    }
    const head = headOf(header, reader, format);
    const integersLength = integerLength(position) + keyLength(key) + shared.length;
    const length = head.constantLength + integersLength + end - start;
    records.push({ head, sourceRecordPosition, key, start, end, length });
  }
  return { positions, timestamps, kinds, records, bytes: json.bytes().slice(), doubtful };
}

/** What the last record of each kind had before its value. Without details, that is the same in all formats. */
const heads = new Map<RecordKind, { brokerVersion: string; partitionId: number; head: JsonPattern }>();

function headOf(header: RecordHeader, reader: BatchReader, format: RecordFormat): JsonPattern {
  const { brokerVersion, partitionId } = reader.previous;
  const ofKind = heads.get(header.kind);
  const isUsual = header.details === NO_DETAILS;
  if (isUsual && ofKind?.brokerVersion === brokerVersion && ofKind.partitionId === partitionId)
    return ofKind.head;
  const head = new JsonPattern([
    '{"position":',
    ',"sourceRecordPosition":',
    ',"key":',
    ',"timestamp":',
    kindToJson(envelopeInFormat(format, envelopeOf(header, reader))),
  ]);
  if (isUsual) heads.set(header.kind, { brokerVersion, partitionId, head });
  return head;
}
