/** A record as an exporter gets it. What is derived from it is made once for all exporters with its record format. */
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
  /** Epoch milliseconds. */
  readonly timestamp: number;
  readonly valueType: ValueType;
  readonly recordType: RecordType;
  /** What it is shown in. In an older format, values lack the fields of later versions, although their types name them. */
  readonly recordFormat: RecordFormat;
  /** Whether that format does not have the record. Only an exporter that `readsWholeLog` gets such a one. */
  readonly isLeftOut: boolean = false;
  /** The batch of the log that has the record, and its place there; undefined for one that stands for itself. */
  #batch: StoredRecords | undefined;
  readonly #index: number;
  #record: AnyRecord | undefined;
  #json: string | undefined;
  #jsonBytes: Uint8Array | undefined;
  #readable: ReadableRecord | undefined;

  /**
   * @param source the record, or a batch of the log that has it at `index` and is read only as far as an exporter asks
   * @param recordFormat of the JSON of a record; a batch has its own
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

  /** Releases the batch, of which the record otherwise keeps all in memory. */
  detach(): void {
    if (this.#batch === undefined) return;
    this.#record = this.record;
    this.#batch = undefined;
  }

  /** The record without its value, which costs less than `record`. */
  get envelope(): RecordEnvelope {
    if (this.#record !== undefined || this.#batch === undefined) return this.record;
    return envelopeInFormat(this.recordFormat, this.#batch.envelope(this.#index));
  }

  /** The record; keys in it have the in-memory form: take `readable` for those that people know. */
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

  /** The same as UTF-8 bytes, for targets that take bytes: it saves the text. They must not be changed. */
  toJsonBytes(): Uint8Array {
    this.#jsonBytes ??= this.#batch?.json(this.#index) ?? utf8Bytes(this.toJson());
    return this.#jsonBytes;
  }

  /** Length of those bytes. */
  get jsonLength(): number {
    return this.#batch?.jsonLength(this.#index) || this.toJsonBytes().length;
  }

  /** Appends those bytes to others: it saves a view of them. */
  writeJson(target: JsonBytes): void {
    if (this.#batch?.jsonLength(this.#index)) this.#batch.copyJson(this.#index, target);
    else target.write(this.toJsonBytes());
  }
}

function bytesToText({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString();
}
