/**
 * A record as an exporter receives it. Derived forms, such as its JSON, are computed once and shared by all exporters with the
 * same record format.
 */
import {
  DEFAULT_RECORD_FORMAT,
  envelopeInFormat,
  recordInFormat,
  recordToJsonIn,
  shownRecordInFormat,
  StoredRecords,
  utf8Bytes,
  type AnyRecord,
  type JsonBytes,
  type RecordEnvelope,
  type RecordFormat,
  type RecordType,
  type ValueType,
} from '@grevy/protocol';
import { recognizeAcrossCopies } from '@grevy/protocol/across-copies';
import { readableRecord, type ReadableRecord } from './readable-record.js';

export class ExportedRecord {
  static {
    recognizeAcrossCopies(this, 'ExportedRecord');
  }

  readonly position: number;
  /** The record's timestamp, in epoch milliseconds. */
  readonly timestamp: number;
  readonly valueType: ValueType;
  readonly recordType: RecordType;
  /**
   * The format in which the record is presented. In an older format, values lack newer fields, although their types declare them.
   */
  readonly recordFormat: RecordFormat;
  /** True if the record does not exist in `recordFormat`. Only an exporter with `readsWholeLog` gets such records. */
  readonly isLeftOut: boolean = false;
  /** The log batch that contains the record at `#index`, or undefined for a standalone record. */
  #batch: StoredRecords | undefined;
  readonly #index: number;
  #record: AnyRecord | undefined;
  #json: string | undefined;
  #jsonBytes: Uint8Array | undefined;
  #readable: ReadableRecord | undefined;

  /**
   * Wraps a record for exporters.
   * @param source the record, or a log batch that contains it at `index` and is decoded on demand
   * @param recordFormat the JSON format for a single record; a batch specifies its own format
   */
  constructor(
    source: AnyRecord | StoredRecords,
    index = 0,
    recordFormat: RecordFormat = DEFAULT_RECORD_FORMAT,
  ) {
    this.#index = index;
    const isStored = source instanceof StoredRecords;
    this.recordFormat = isStored ? source.format : recordFormat;
    if (!isStored) this.#record = source;
    else if (!source.mayBeLeftOut(index)) this.#batch = source;
    else {
      const whole = source.record(index);
      const shown = recordInFormat(source.format, whole);
      this.isLeftOut = shown === undefined;
      this.#record = shown ?? whole;
    }
    const { position, timestamp, valueType, recordType } = isStored ? source.about(index) : source;
    this.position = position;
    this.timestamp = timestamp;
    this.valueType = valueType;
    this.recordType = recordType;
  }

  /** The record as an exporter with this format gets it; undefined if the format leaves it out. */
  static inFormat(recordFormat: RecordFormat, record: AnyRecord): ExportedRecord | undefined {
    const shown = recordInFormat(recordFormat, record);
    return shown && new ExportedRecord(shown, 0, recordFormat);
  }

  /** Decodes the record and releases its log batch, which the record would otherwise keep in memory. */
  detach(): void {
    if (this.#batch === undefined) return;
    this.#record = this.record;
    this.#batch = undefined;
  }

  /** The record without its value, which is cheaper to decode than the whole `record`. */
  get envelope(): RecordEnvelope {
    if (this.#record !== undefined || this.#batch === undefined) return this.record;
    return envelopeInFormat(this.recordFormat, this.#batch.envelope(this.#index));
  }

  /** The record, with keys in their internal form. Use `readable` for the decimal keys that users see. */
  get record(): AnyRecord {
    this.#record ??= this.#batch && shownRecordInFormat(this.recordFormat, this.#batch.record(this.#index));
    if (this.#record === undefined) throw new Error('Expected a record or a batch.');
    return this.#record;
  }

  /** The record with its keys as decimal text: `readable.value.processInstanceKey === '2251799813685251'`. */
  get readable(): ReadableRecord {
    this.#readable ??= readableRecord(this.record);
    return this.#readable;
  }

  /** The record as JSON text with exact 64-bit integers (spec 03 §1.1). */
  toJson(): string {
    this.#json ??=
      this.#batch === undefined
        ? recordToJsonIn(this.recordFormat, this.record)
        : bytesToText(this.toJsonBytes());
    return this.#json;
  }

  /** Returns the record's JSON as UTF-8 bytes, without building a string. The caller must not modify the bytes. */
  toJsonBytes(): Uint8Array {
    this.#jsonBytes ??= this.#batch?.json(this.#index) ?? utf8Bytes(this.toJson());
    return this.#jsonBytes;
  }

  /** The length of the record's JSON in UTF-8 bytes. */
  get jsonLength(): number {
    return this.#batch?.jsonLength(this.#index) || this.toJsonBytes().length;
  }

  /** Appends the record's JSON to `target`, without allocating an intermediate view of the bytes. */
  writeJson(target: JsonBytes): void {
    if (this.#batch?.jsonLength(this.#index)) this.#batch.copyJson(this.#index, target);
    else target.write(this.toJsonBytes());
  }
}

function bytesToText({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString();
}
