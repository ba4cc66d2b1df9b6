/**
 * Lazily decodes the records of a stored batch, because most exporters need only the JSON of some records and skip the rest.
 * Invariant: this file produces the same JSON bytes for a record as `recordToJsonIn`, but much faster, because it creates no
 * objects or strings.
 */
import { BatchReader } from './codec/batch-reader.js';
import { integerLength, JsonBytes, keyLength } from './codec/json-bytes.js';
import { JsonPattern } from './codec/json-pattern.js';
import { utf8Bytes } from './codec/text-encoding.js';
import { invariant } from './invariant.js';
import type { Key } from './key.js';
import { memberJsonWriter } from './member-json.js';
import { decodeRecord, envelopeOf, NO_DETAILS, readHeader, type RecordHeader } from './record-codec.js';
import { dependsOnValue, envelopeInFormat, isIntentShownIn } from './record-format/record-in-format.js';
import { kindToJson, recordToJsonIn } from './record-json.js';
import { recordKind, type RecordKind } from './record-kind.js';
import { type AnyRecord, RECORD_TYPES, type RecordEnvelope } from './record.js';
import { DEFAULT_RECORD_FORMAT, type RecordFormat } from './schema/since.js';
import type { ValueType } from './value-types.js';
import { variable, variableIntents, type VariableValue } from './values/variable.js';
import { documentMembers, expandDocument, isDocumentCreated } from './variable-documents.js';

/**
 * Remembers what exporters have asked for so far: the JSON of certain value types, or decoded records. When the next batch is
 * read, these are prepared in the same pass.
 */
export class JsonDemand {
  readonly #valueTypes = new Set<ValueType>();
  #areRecordsRead = false;

  constructor(readonly format: RecordFormat = DEFAULT_RECORD_FORMAT) {}

  add({ valueType }: Pick<RecordEnvelope, 'valueType'>): void {
    this.#valueTypes.add(valueType);
  }

  /** Notes that an exporter has requested decoded records. */
  addRecords(): void {
    this.#areRecordsRead = true;
  }

  /**
   * Whether the exporters want only decoded records: they have requested some since the last call, and have never requested JSON.
   */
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
  /** The position of each record. Like the other arrays, it is indexed by the record's index in the batch. */
  readonly positions: readonly number[];
  readonly timestamps: readonly number[];
  readonly kinds: readonly Pick<RecordEnvelope, 'recordType' | 'valueType' | 'intent'>[];
  readonly #payload: Uint8Array;
  readonly #demand: JsonDemand;
  readonly #json: BatchJson;
  #envelopes: readonly RecordEnvelope[] | undefined;
  #records: readonly AnyRecord[] | undefined;

  /**
   * Reads a batch in the forms that `demand` asks for.
   * @param payload the bytes of the batch, which must not change afterwards
   * @throws {DecodeError} if the bytes are damaged, or a newer version wrote them
   */
  constructor(payload: Uint8Array, demand: JsonDemand) {
    this.#payload = payload;
    this.#demand = demand;
    // If the exporters want only decoded records and no JSON, the batch is decoded at once. That saves a separate pass to read
    // the positions and timestamps.
    if (demand.takeRecordsOnly()) this.#records = decodeRecords(payload);
    this.#json =
      this.#records === undefined ? readBatch(payload, demand) : withoutJson(this.#records, demand.format);
    this.positions = this.#json.positions;
    this.timestamps = this.#json.timestamps;
    this.kinds = this.#json.kinds;
  }

  get length(): number {
    return this.positions.length;
  }

  /** The record format in which the JSON is written. */
  get format(): RecordFormat {
    return this.#demand.format;
  }

  /**
   * Returns whether the exporter's record format might omit the record at this index, wholly or partly. The check is cheap,
   * because it does not decode the record.
   */
  mayBeLeftOut(index: number): boolean {
    const { doubtful } = this.#json;
    return doubtful !== undefined && doubtful.has(index);
  }

  /** Returns the fields by which most exporters filter records, without decoding the record. */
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
    this.#records ??= decodeRecords(this.#payload);
    // Index the array directly, and call `#one` only to throw for an invalid index. `#one` is slow, because it is called with
    // many kinds of arrays, which keeps V8 from optimizing it.
    return this.#records[index] ?? this.#one(this.#records, index);
  }

  /** Returns the JSON of a record as UTF-8, in a new array. */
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

  /** Returns the length of a record's JSON in bytes, or 0 if its JSON was not prepared when the batch was read. */
  jsonLength(index: number): number {
    return this.#json.records[index]?.length ?? 0;
  }

  /** Appends a record's JSON to `target` if it was prepared when the batch was read. This is cheaper than `json`. */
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

/** A record whose value has already been converted to JSON. */
interface JsonRecord {
  /**
   * The template for the part of the record's JSON that precedes the value. Records share it, so the numbers in it, such as the
   * position and the key, must be filled in before each use.
   */
  readonly head: JsonPattern;
  readonly sourceRecordPosition: number;
  readonly key: Key;
  /** `start` and `end` delimit the value's JSON and the record's closing brace. Records that share a value share this range. */
  readonly start: number;
  readonly end: number;
  /** The length of the record's whole JSON in bytes. */
  readonly length: number;
}

interface BatchJson {
  readonly positions: readonly number[];
  readonly timestamps: readonly number[];
  readonly kinds: StoredRecords['kinds'];
  /** The prepared JSON of each record; undefined for records whose value type is not in demand. */
  readonly records: readonly (JsonRecord | undefined)[];
  /** The prepared JSON of the record values in the batch, as UTF-8. */
  readonly bytes: Uint8Array;
  /**
   * The indexes of the records that the exporter's record format might omit, wholly or partly. The field is undefined if there
   * are none.
   */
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

/**
 * Decodes the records of a payload, in order, with one record for each position.
 * @throws {DecodeError} if the bytes are not records, or are records of a newer version
 */
export function decodeRecords(payload: Uint8Array): readonly AnyRecord[] {
  const reader = new BatchReader(payload);
  const records: AnyRecord[] = [];
  while (!reader.atEnd) {
    const record = decodeRecord(reader);
    if (isDocumentCreated(record)) {
      checkDocument(record.value, reader);
      records.push(...expandDocument(record));
    } else records.push(record);
  }
  return records;
}

/**
 * Like `decodeRecords`, but leaves each document of variables as one record.
 * @throws {DecodeError} if the bytes are not records, or are records of a newer version
 */
export function decodeStoredRecords(payload: Uint8Array): readonly AnyRecord[] {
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
    if (header.kind.intent === 'DOCUMENT_CREATED') {
      forEachMember(header, readDocument(reader), reader, (member) =>
        envelopes.push(envelopeOf(member, reader)),
      );
      continue;
    }
    envelopes.push(envelopeOf(header, reader));
    if (!reader.previous.hasSameValue) header.kind.schema.skip(reader);
  }
  return envelopes;
}

/** Reads the value of a DOCUMENT_CREATED event. */
function readDocument(reader: BatchReader): VariableValue {
  const document = variable.decode(reader);
  checkDocument(document, reader);
  return document;
}

/** Visits the CREATED event of each member of a document, as if the reader had just read that event's header. */
function forEachMember(
  { kind: { valueTypeId }, key, processedInBatch, details }: RecordHeader,
  { itemIndex }: VariableValue,
  { previous }: BatchReader,
  visit: (member: RecordHeader) => void,
): void {
  const kind = recordKind(RECORD_TYPES.indexOf('EVENT'), valueTypeId, variableIntents.CREATED.number);
  invariant(kind !== undefined, 'VARIABLE CREATED must be a kind of record');
  const { position } = previous;
  for (let index = 0; index <= itemIndex; index += 1) {
    previous.position = position + index;
    visit({ kind, key: (key + index) as Key, processedInBatch, details });
  }
  previous.position = position;
}

/** @throws {DecodeError} if the document does not have one member for each position that its record takes */
function checkDocument({ value, itemIndex }: VariableValue, reader: BatchReader): void {
  try {
    if (documentMembers(value).names.length === itemIndex + 1) return;
  } catch {
    // A text that is not JSON is reported like a wrong count.
  }
  throw reader.error(`Expected a document of ${itemIndex + 1} variables, but it has others`);
}

const json = new JsonBytes();

/** The ID of a value type is stored in one byte. */
const MAX_VALUE_TYPE_ID = 255;

/**
 * For each value type ID, the byte range in which the JSON of the latest record value of that type lies. If the next record of
 * the type has the same value, it reuses that range.
 */
const valueStarts = new Uint32Array(MAX_VALUE_TYPE_ID + 1);
const valueEnds = new Uint32Array(MAX_VALUE_TYPE_ID + 1);
/**
 * For each value type ID, a flag about the latest record value of that type. The flag is 1 if the exporter's record format might
 * omit that value, wholly or partly, depending on its content.
 */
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
  // Caches the printed length of the source position and the timestamp, which all records of one command share.
  const shared = { sourceRecordPosition: 0, timestamp: 0, length: 2 };
  json.reset();
  valueEnds.fill(0);

  /** Adds a record whose value has been converted or skipped. */
  function add(header: RecordHeader, isAskedFor: boolean): void {
    const { kind, key } = header;
    const { valueTypeId } = kind;
    positions.push(previous.position);
    timestamps.push(previous.timestamp);
    kinds.push(kind);
    if (valueDecides[valueTypeId] === 1 || !kind.formats.includes(format)) {
      (doubtful ??= new Set()).add(records.length);
    }
    if (!isAskedFor) {
      records.push(undefined);
      return;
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

  while (!reader.atEnd) {
    const header = readHeader(reader);
    const { kind } = header;
    const { valueTypeId } = kind;
    const isAskedFor = demand.has(kind.valueType);
    if (kind.intent === 'DOCUMENT_CREATED') {
      const document = readDocument(reader);
      const writeMember = isAskedFor ? memberJsonWriter(document, format) : undefined;
      forEachMember(header, document, reader, (member) => {
        valueStarts[valueTypeId] = json.length;
        writeMember?.(json);
        json.write(END);
        valueEnds[valueTypeId] = json.length;
        add(member, isAskedFor);
      });
      continue;
    }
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
    add(header, isAskedFor);
  }
  return { positions, timestamps, kinds, records, bytes: json.bytes().slice(), doubtful };
}

/**
 * Caches, for each record kind, the template for the part of a record's JSON that precedes the value. Only records without
 * optional header fields use the cache, because their template is the same in all record formats.
 */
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
