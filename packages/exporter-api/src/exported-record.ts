/** A record as an exporter gets it. What is derived from it is made once for all exporters of the partition. */
import {
  type JsonBytes,
  recordToJson,
  StoredRecords,
  utf8Bytes,
  type AnyRecord,
  type RecordEnvelope,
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
  /** The batch of the log that has the record, and its place there; undefined for one that stands for itself. */
  #batch: StoredRecords | undefined;
  readonly #index: number;
  #record: AnyRecord | undefined;
  #json: string | undefined;
  #jsonBytes: Uint8Array | undefined;
  #readable: ReadableRecord | undefined;

  /** @param source the record, or a batch of the log that has it at `index` and is read only as far as an exporter asks */
  constructor(source: AnyRecord | StoredRecords, index = 0) {
    this.#index = index;
    const isStored = source instanceof StoredRecords;
    if (isStored) this.#batch = source;
    else this.#record = source;
    const { position, timestamp, valueType, recordType } = isStored ? source.about(index) : source;
    this.position = position;
    this.timestamp = timestamp;
    this.valueType = valueType;
    this.recordType = recordType;
  }

  /** Releases the batch, of which the record otherwise keeps all in memory. */
  detach(): void {
    if (this.#batch === undefined) return;
    this.#record = this.record;
    this.#batch = undefined;
  }

  /** The record without its value, which costs less than `record`. */
  get envelope(): RecordEnvelope {
    return this.#record ?? this.#batch?.envelope(this.#index) ?? this.record;
  }

  /** The record; keys in it have the in-memory form: take `readable` for those that people know. */
  get record(): AnyRecord {
    this.#record ??= this.#batch?.record(this.#index);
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
    this.#json ??= this.#batch === undefined ? recordToJson(this.record) : bytesToText(this.toJsonBytes());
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
